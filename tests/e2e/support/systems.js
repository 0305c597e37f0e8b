// Runtimes of course systems that are stricter than the standard's own, or do less. Each is the text of a script that
// makes the system's object; `refused` lists there what it did not take, with the error.

/**
 * SCORM 2004 as Moodle checks it (mod/scorm/datamodels/scorm_13.js): the type of an interaction decides what its
 * responses may be, and a choice is an identifier of letters, digits, underscores and dots.
 */
export const MOODLE = `
  const values = { "cmi.learner_id": "ada", "cmi.launch_data": "pass=80", "cmi.interactions._count": 0 };
  const refused = [];
  const time = /^\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,2}(Z|[+-]\\d\\d(:\\d\\d)?)?)?$/;
  const span = /^P(T(\\d+H)?(\\d+M)?(\\d+(\\.\\d{1,2})?S)?)?$/;
  const response = (text, type) => (type === "choice" ? /^[\\w.]{1,250}$/ : /^[^]{0,4000}$/).test(text);
  const parts = {
    id: (text) => /^\\S{1,4000}$/.test(text),
    type: (text) => /^(choice|other)$/.test(text),
    timestamp: (text) => time.test(text),
    latency: (text) => span.test(text),
    result: (text) => /^(correct|incorrect)$/.test(text),
    learner_response: response,
    "correct_responses.0.pattern": response,
  };
  const wholes = {
    "cmi.suspend_data": /^[^]{0,64000}$/,
    "cmi.location": /^[^]{0,1000}$/,
    "cmi.exit": /^suspend$/,
    "cmi.session_time": span,
    "cmi.completion_status": /^(in)?complete(d)?$/,
    "cmi.success_status": /^passed$/,
    "cmi.score.scaled": /^(0(\\.\\d+)?|1)$/,
    "cmi.score.raw": /^\\d{1,3}(\\.\\d{1,7})?$/,
    "cmi.score.min": /^0$/,
    "cmi.score.max": /^100$/,
  };
  let error = 0;
  function faultOf(name, text) {
    const [, at, part] = /^cmi\\.interactions\\.(\\d+)\\.(.+)$/.exec(name) ?? [];
    if (at === undefined) return !(name in wholes) ? 401 : wholes[name].test(text) ? 0 : 406;
    const n = values["cmi.interactions._count"];
    if (at > n) return 351;
    if (at == n && part !== "id") return 408;
    if (!parts[part]?.(text, values["cmi.interactions." + at + ".type"])) return 406;
    if (at == n) values["cmi.interactions._count"] += 1;
    return 0;
  }
  window.API_1484_11 = {
    Initialize: () => "true",
    Terminate: () => "true",
    Commit: () => "true",
    GetValue: (name) => String(values[name] ?? ""),
    SetValue(name, text) {
      error = faultOf(name, text);
      if (error) refused.push([name, text, error]);
      else values[name] = text;
      return String(error === 0);
    },
    GetLastError: () => String(error),
    GetErrorString: (code) => (code === "406" ? "Data Model Element Type Mismatch" : "Error"),
    GetDiagnostic: () => "",
  };
  window.system = { values, refused };`;

/** SCORM 1.2 with what the standard asks of every system, and no more. */
export const ONLY_REQUIRED = `
  const values = { "cmi.core.student_id": "ada", "cmi.launch_data": "pass=80", "cmi.interactions._count": 0 };
  const refused = [];
  const known = /^cmi\\.(suspend_data|core\\.(lesson_status|lesson_location|score\\.raw|session_time|exit))$/;
  let error = 0;
  window.API = {
    LMSInitialize: () => "true",
    LMSFinish: () => "true",
    LMSCommit: () => "true",
    LMSGetValue: (name) => String(values[name] ?? ""),
    LMSSetValue(name, text) {
      const [, at, part] = /^cmi\\.interactions\\.(\\d+)\\.(.+)$/.exec(name) ?? [];
      error = part || known.test(name) ? 0 : 401;
      if (error) refused.push([name, text, error]);
      else values[name] = text;
      if (part === "id" && at == values["cmi.interactions._count"]) values["cmi.interactions._count"] += 1;
      return String(error === 0);
    },
    LMSGetLastError: () => String(error),
    LMSGetErrorString: () => "Not implemented error",
    LMSGetDiagnostic: () => "",
  };
  window.system = { values, refused };`;
