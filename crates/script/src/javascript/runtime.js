// @ts-check
// The server API, which runs inside the JavaScript engine. `mod.rs` documents the text that goes in and comes out.
//
// All servers share one engine context. Each evaluates the program again, so it has its own top-level variables, and
// everything that they share is frozen.

(() => {
  /** @typedef {(...args: any[]) => unknown} Callback */
  /**
   * The request on whose behalf code runs, and the recipient of `reply`.
   * @typedef {{ request: string, reply: (value: unknown) => void }} Context
   */
  /** @typedef {{ context: Context, run: Callback }} Task */
  /** @typedef {Task & { args: unknown[], interval: number }} Timer */
  /** @typedef {Task & { needed: number, replies: unknown[], repliedMask: number }} PendingAsk */
  /**
   * @typedef {object} Server
   * @property {number} index
   * @property {Record<string, any>} disk
   * @property {Record<string, any>} memory
   * @property {Record<string, Callback | undefined>} handlers
   * @property {Map<number, Timer>} timers
   * @property {Map<number, PendingAsk>} asks
   * @property {number} lastId Survives a crash, so that a late reply cannot match a new `ask`.
   * @property {number} seed
   */

  const HANDLERS = ["write", "read", "increment", "add", "withdraw", "message", "start", "stand"];
  const EFFECTS_MAX = 500;
  const TIMERS_MAX = 200;
  const ASKS_MAX = 500;
  const MESSAGE_LENGTH_MAX = 50_000;
  const DELAY_MAX_MS = 600_000;
  const TERM_MAX = 65_535;
  const TEXT_LENGTH_MAX = 600;
  const CARD_LINES_MAX = 3;
  /** The value of `Date.now()` at the start of a run. */
  const EPOCH_MS = 1e12;
  /** @type {Context} */
  const NO_REQUEST = { request: "", reply() {} };

  const { stringify, parse } = JSON;
  const { then } = Promise.prototype;
  // biome-ignore lint/security/noGlobalEval: evaluating the user's program is the purpose of this sandbox.
  const evaluate = globalThis.eval;

  /** @type {string[]} */
  let names = [];
  /** @type {() => Server["handlers"]} */
  let instantiate;
  /** @type {Server[]} */
  const servers = [];
  /** @type {Server} */
  let server;
  let context = NO_REQUEST;
  let now = 0;
  /** @type {Task[]} Work that runs within the current event, but in a context of its own. */
  let tasks = [];
  /** @type {Map<unknown, unknown>} Rejected promises without a handler, and their reasons. */
  const rejections = new Map();
  let output = "";
  let effectCount = 0;

  // --- Output

  function countEffect() {
    if (++effectCount > EFFECTS_MAX) {
      throw new RangeError(`more than ${EFFECTS_MAX} messages, timers and logs at once. Does a loop send too many?`);
    }
  }

  /** @param {string} line */
  function emit(line) {
    countEffect();
    output += `${line}\n`;
  }

  /** @param {string} text */
  const toField = (text) => text.slice(0, TEXT_LENGTH_MAX).replace(/[\p{Cc}\p{Cs}]/gu, " ");

  /** @param {any} error */
  function fail(error) {
    tasks = [];
    const text = error instanceof Error ? String(error) : `Uncaught ${format(error)}`;
    output += `error\t${toField(text)}\t${toField(String(error?.stack))}\n`;
  }

  /**
   * Formats a value as a console would.
   * @param {any} value
   * @returns {string}
   */
  function format(value, depth = 0) {
    if (typeof value === "function") return "[Function]";
    if (typeof value === "string" && depth > 0) return stringify(value);
    if (Object(value) !== value || value instanceof Error) return String(value);
    if (depth > 3) return "…";
    /** @type {(items: unknown[], show: (item: any) => string) => string} */
    const join = (items, show) => items.slice(0, 30).map(show).join(", ") + (items.length > 30 ? ", …" : "");
    /** @type {(item: unknown) => string} */
    const nested = (item) => format(item, depth + 1);
    if (Array.isArray(value)) return `[${join(value, nested)}]`;
    if (value instanceof Set) return `Set {${join([...value], nested)}}`;
    if (value instanceof Map) return `Map {${join([...value], (entry) => entry.map(nested).join(" => "))}}`;
    const fields = `{${join(Object.entries(value), ([key, item]) => `${key}: ${nested(item)}`)}}`;
    const type = Object.prototype.toString.call(value);
    return type === "[object Object]" ? fields : formatBuiltIn(value, type.slice("[object ".length, -1), fields);
  }

  /**
   * Formats an object that keeps its contents outside its fields, and so would look like `{}`.
   * @param {any} value
   * @param {string} kind
   * @param {string} fields
   */
  function formatBuiltIn(value, kind, fields) {
    if (value instanceof Promise) return "Promise {…}";
    if (value instanceof Date) return value.toJSON() ?? "Invalid Date";
    if (value instanceof RegExp) return String(value);
    const primitive = value.valueOf?.() ?? value;
    return primitive === value ? `${kind} ${fields}` : `${kind} {${String(primitive)}}`;
  }

  // --- Serialisation: JSON, extended by the values that it would silently change

  /** @type {(this: unknown, key: string, value: unknown) => unknown} */
  function tag(key, value) {
    if (Number.isNaN(value)) {
      throw new TypeError(`${key || "the value"} is NaN. Give a value that may be missing a default: (value ?? 0).`);
    }
    if (value instanceof Map) return { $type: "Map", items: [...value] };
    if (value instanceof Set) return { $type: "Set", items: [...value] };
    if (value === Infinity || value === -Infinity) return { $type: String(value) };
    return value === undefined && Array.isArray(this) ? { $type: "undefined" } : value;
  }

  /**
   * @param {any} value
   * @returns {any}
   */
  function untag(value) {
    if (Object(value) !== value) return value;
    for (const key in value) value[key] = untag(value[key]);
    if (value.$type === "Map") return new Map(value.items);
    if (value.$type === "Set") return new Set(value.items);
    if (value.$type === "Infinity" || value.$type === "-Infinity") return Number(value.$type);
    return value.$type === "undefined" ? undefined : value;
  }

  /** @param {unknown} value */
  function encode(value) {
    const json = stringify(value);
    if (json === undefined) return "undefined";
    // The replacer is slow, and every value that needs it appears as `null` or `{}`.
    return json.includes("null") || json.includes("{}") ? stringify(value, tag) : json;
  }

  /** @param {string} text */
  function decode(text) {
    if (text === "undefined") return undefined;
    return text.includes('"$type"') ? untag(parse(text)) : parse(text);
  }

  // --- Messages

  /** @type {(name: any) => number} */
  function maskOfOne(name) {
    const index = names.indexOf(name);
    if (index < 0) throw new TypeError(`there is no server ${format(name, 1)}. The servers are ${format(names)}.`);
    return 1 << index;
  }

  /** @param {any} recipients A server's name, or an iterable of names. */
  function maskOf(recipients) {
    if (typeof recipients === "string" || !recipients?.[Symbol.iterator]) return maskOfOne(recipients);
    let mask = 0;
    for (const name of recipients) mask |= maskOfOne(name);
    return mask;
  }

  /** @type {(mask: number, kind: string, request: string, id: number, value: unknown) => void} */
  function post(mask, kind, request, id, value) {
    const payload = encode(value);
    if (payload.length > MESSAGE_LENGTH_MAX) throw new RangeError("the message is larger than 50 kB. Send less.");
    const { index } = server;
    const remoteMask = mask & ~(1 << index);
    if (remoteMask) emit(`send\t${remoteMask}\t${kind}\t${request}\t${id}\t${payload}`);
    if (remoteMask === mask) return;
    countEffect();
    tasks.push({ context, run: () => receive(index, kind, request, id, payload) });
  }

  /** @type {(from: number, kind: string, request: string, id: number, payload: string) => void} */
  function receive(from, kind, request, id, payload) {
    if (kind !== "Reply") {
      /** @type {Context["reply"]} */
      const reply = kind === "Ask" ? (value) => post(1 << from, "Reply", request, id, value) : NO_REQUEST.reply;
      context = { request, reply };
      server.handlers.message?.(decode(payload), names[from]);
      return;
    }
    const pending = server.asks.get(id);
    if (!pending || pending.repliedMask & (1 << from)) return;
    pending.repliedMask |= 1 << from;
    if (pending.replies.push(decode(payload)) < pending.needed) return;
    server.asks.delete(id);
    context = pending.context;
    pending.run(pending.replies);
  }

  /** @type {(callback: unknown, example: string) => asserts callback is Callback} */
  function expectCallback(callback, example) {
    if (typeof callback !== "function") throw new TypeError(`the callback must be a function, as in ${example}.`);
  }

  /** @type {(recipients: unknown, message: unknown, count?: any, callback?: unknown) => Promise<unknown> | undefined} */
  function ask(recipients, message, count, callback) {
    if (typeof count === "function") return ask(recipients, message, undefined, count);
    const mask = maskOf(recipients);
    let asked = 0;
    for (let rest = mask; rest; rest &= rest - 1) asked++;
    const needed = Math.ceil(count ?? asked);
    if (!(needed >= 0 && needed <= asked)) {
      throw new RangeError(`ask cannot wait for ${format(count, 1)} replies, because it asks ${asked} of the servers.`);
    }
    if (callback !== undefined) expectCallback(callback, "ask(all, message, 2, replies => …)");
    const id = ++server.lastId;
    post(mask, "Ask", context.request, id, message);
    /** @param {Callback} run */
    const wait = (run) => {
      if (needed === 0) tasks.push({ context, run: () => run([]) });
      else server.asks.set(id, { context, run, needed, replies: [], repliedMask: 0 });
      // Unanswered calls pile up in a partition, and the oldest is the least likely to get replies.
      if (server.asks.size > ASKS_MAX) server.asks.delete(Number(server.asks.keys().next().value));
    };
    if (callback === undefined) return new Promise(wait);
    wait(callback);
    return undefined;
  }

  // --- Client requests

  /** @param {any} value The reply to a read. */
  function toReadResult(value) {
    if (value === undefined || value === null) return "";
    const isWord = typeof value === "string" && /^[a-z0-9-]{1,8}$/.test(value) && Number.isNaN(Number(value));
    if (isWord || Number.isSafeInteger(value)) return String(value);
    if (value instanceof Promise) throw new TypeError("read replied with a promise. Put await before it.");
    throw new TypeError(`read must reply with a written value or undefined, but replied ${format(value, 1)}.`);
  }

  /** @type {(request: string, client: string, name: string, args: string) => void} */
  function onRequest(request, client, name, args) {
    /** @type {Context["reply"]} */
    const reply = (value) => emit(`answer\t${request}\t${client}\t${name === "read" ? toReadResult(value) : ""}`);
    context = { request, reply };
    const handler = server.handlers[name];
    if (handler) handler(...parse(args));
    else emit(`log\thas no function ${name}`);
  }

  // --- Timers

  /** @type {(run: unknown, ms: any, args: unknown[], repeats: boolean) => number} */
  function startTimer(run, ms, args, repeats) {
    expectCallback(run, "setTimeout(() => …, 50) or after(50, () => …)");
    if (server.timers.size >= TIMERS_MAX) {
      throw new RangeError(`more than ${TIMERS_MAX} timers are running. Does each timer start several new ones?`);
    }
    const delay = Math.min(Math.max(Math.round(Number(ms)) || 0, 1), DELAY_MAX_MS);
    const id = ++server.lastId;
    server.timers.set(id, { context, run, args, interval: repeats ? delay : 0 });
    emit(`timer\t${id}\t${delay}`);
    return id;
  }

  /** @param {number} id */
  function cancelTimer(id) {
    if (server.timers.delete(id)) emit(`cancel\t${id}`);
  }

  /** @param {number} id */
  function onTimer(id) {
    const timer = server.timers.get(id);
    if (!timer) return;
    if (timer.interval) emit(`timer\t${id}\t${timer.interval}`);
    else server.timers.delete(id);
    context = timer.context;
    timer.run(...timer.args);
  }

  // --- Life cycle

  /** @type {(serverCount: number, source: string) => void} */
  function load(serverCount, source) {
    names = [..."ABCDEFGHI".slice(0, serverCount)];
    // Parse the source on its own first, so that it cannot close the function around it.
    try {
      evaluate(`"use strict"; throw 0; ${source}`);
    } catch (error) {
      if (error !== 0) throw error;
    }
    const handlers = HANDLERS.map((name) => `${name}: typeof ${name} === "function" ? ${name} : undefined`);
    instantiate = evaluate(`"use strict"; () => { ${source}\n; return { ${handlers} } }`);
  }

  /** @type {(index: number, seed: number, isRestart: boolean) => void} */
  function start(index, seed, isRestart) {
    const { disk, lastId } = isRestart ? server : { disk: {}, lastId: 0 };
    server = { index, disk: {}, memory: {}, handlers: {}, timers: new Map(), asks: new Map(), lastId, seed };
    servers[index] = server;
    if (isRestart) server.disk = decode(encode(disk));
    server.handlers = instantiate();
    if (!Object.values(server.handlers).some(Boolean)) {
      throw "the program defines no handler. Start with: function read(key) { reply(disk[key]) }";
    }
    server.handlers.start?.();
  }

  function inspect() {
    const card = Object.entries(server.disk).flatMap(([key, stored]) => {
      const value = Object(stored) === stored ? stored.value : stored;
      return value === undefined || Object(value) === value ? [] : [`${key}=${String(value)}`];
    });
    const fields = [format(server.disk), format(server.memory), ...card.slice(0, CARD_LINES_MAX)];
    output += `state\t${fields.map(toField).join("\t")}\n`;
  }

  /** @param {string} input */
  function dispatch(input) {
    const [event, index, time, a, b, c, d, e] = input.split("\t");
    server = servers[Number(index)];
    now = Number(time);
    if (event === "message") receive(Number(a), b, c, Number(d), e);
    else if (event === "timer") onTimer(Number(a));
    else if (event === "request") onRequest(a, b, c, d);
    else if (event === "start" || event === "restart") start(Number(index), Number(a), event === "restart");
    else if (event === "stand") server.handlers.stand?.();
    else if (event === "inspect") inspect();
    else load(Number(index), input.split("\t").slice(2).join("\t"));
  }

  // --- The globals

  function defineApi() {
    /** @param {unknown[]} parts */
    const log = (...parts) => emit(`log\t${toField(parts.map((part) => format(part)).join(" "))}`);
    /** @type {Record<string, Callback>} */
    const functions = {
      reply: (value) => context.reply(value),
      replyLater: () => context.reply.bind(undefined),
      send: (recipients, message) => post(maskOf(recipients), "Tell", context.request, 0, message),
      ask,
      after: (ms, callback) =>
        callback === undefined && typeof ms !== "function"
          ? new Promise((resolve) => startTimer(resolve, ms, [], false))
          : startTimer(callback, ms, [], false),
      setTimeout: (callback, ms, ...args) => startTimer(callback, ms, args, false),
      setInterval: (callback, ms, ...args) => startTimer(callback, ms, args, true),
      clearTimeout: cancelTimer,
      clearInterval: cancelTimer,
      lead: (term = 0) => emit(`lead\t${Math.min(Math.max(term | 0, 0), TERM_MAX)}`),
      follow: () => emit("follow"),
      structuredClone: (value) => decode(encode(value)),
    };
    Object.assign(globalThis, functions, { console: { log, info: log, warn: log, error: log, debug: log } });
    Object.defineProperties(globalThis, {
      disk: { get: () => server.disk, set: (disk) => Object.assign(server, { disk }) },
      memory: { get: () => server.memory, set: (memory) => Object.assign(server, { memory }) },
      me: { get: () => names[server.index] },
      all: { get: () => names.slice() },
      others: { get: () => names.slice(0, server.index).concat(names.slice(server.index + 1)) },
      majority: { get: () => (names.length >> 1) + 1 },
      now: { get: () => now },
      // Scrambled, because the order of requests is not something that a server could know.
      request: { get: () => context.request && `id-${(Math.imul(+context.request + 1, 0x9e3779b1) >>> 0).toString(36)}` },
    });
  }

  /** Makes each `then` callback, and the code after each `await`, run in the context in which it started to wait. */
  function propagateContext() {
    Object.assign(Promise.prototype, {
      // `await` bypasses `then` for a promise whose constructor is Promise.
      constructor: undefined,
      /** @type {(onFulfilled: unknown, onRejected: unknown) => unknown} */
      // biome-ignore lint/suspicious/noThenProperty: this replaces the method of real promises.
      then(onFulfilled, onRejected) {
        const owner = context;
        return new Promise((resolve, reject) => {
          /** @type {(callback: unknown, pass: Callback) => (value: unknown) => void} */
          const settle = (callback, pass) => (value) => {
            const run = () => {
              try {
                if (typeof callback === "function") resolve(callback(value));
                else pass(value);
              } catch (error) {
                reject(error);
              }
            };
            if (context === owner) run();
            else tasks.push({ context: owner, run });
          };
          then.call(this, settle(onFulfilled, resolve), settle(onRejected, reject));
        });
      },
    });
  }

  function makeDeterministic() {
    // Mulberry32.
    Math.random = () => {
      server.seed = (server.seed + 0x6d2b79f5) | 0;
      let bits = Math.imul(server.seed ^ (server.seed >>> 15), server.seed | 1);
      bits ^= bits + Math.imul(bits ^ (bits >>> 7), bits | 61);
      return ((bits ^ (bits >>> 14)) >>> 0) / 2 ** 32;
    };
    const RealDate = Date;
    RealDate.now = () => EPOCH_MS + now;
    const SimulatedDate = new Proxy(RealDate, {
      construct: (_, args, target) => Reflect.construct(RealDate, args.length ? args : [RealDate.now()], target),
      apply: () => new RealDate(RealDate.now()).toUTCString(),
    });
    /** @type {any} */
    const datePrototype = RealDate.prototype;
    for (const unit of ["FullYear", "Month", "Date", "Day", "Hours", "Minutes"]) {
      datePrototype[`get${unit}`] = datePrototype[`getUTC${unit}`];
    }
    Object.assign(datePrototype, { constructor: SimulatedDate, toString: datePrototype.toUTCString });
    Object.assign(globalThis, { Date: SimulatedDate, performance: { now: () => now } });
    // These would reveal garbage collection, or block the thread.
    for (const name of ["WeakRef", "FinalizationRegistry", "SharedArrayBuffer", "Atomics"]) {
      Reflect.deleteProperty(globalThis, name);
    }
  }

  /** Freezes every object that servers share, so that they can communicate only through messages. */
  function freezeBuiltIns() {
    /** @type {any} */
    const iterator = [].values();
    /** @type {Set<any>} Starts with the objects whose prototypes no global leads to. */
    const reachable = new Set([globalThis, async () => {}, function* () {}, async function* () {}, iterator]);
    for (const iterable of [new Map(), new Set(), ""]) reachable.add(iterable[Symbol.iterator]());
    const { Iterator } = /** @type {any} */ (globalThis);
    reachable.add("".matchAll(/x/g)).add(iterator.map(String)).add(Iterator.from({ next() {} }));
    reachable.add(Iterator.concat?.()).add(Iterator.zip?.([]));
    // A frozen property would also prevent assignments such as `error.name = …` on inheriting objects.
    for (const prototype of [Object.prototype, Error.prototype, TypeError.prototype, RangeError.prototype]) {
      for (const name of ["name", "message", "toString", "valueOf", "constructor"]) {
        const value = Object.getOwnPropertyDescriptor(prototype, name)?.value;
        if (value === undefined) continue;
        reachable.add(value);
        Object.defineProperty(prototype, name, {
          get: () => value,
          set(own) {
            Object.defineProperty(this, name, { value: own, writable: true, enumerable: true, configurable: true });
          },
        });
      }
    }
    // Freezing does not disable these setters.
    for (const name of ["prepareStackTrace", "stackTraceLimit"]) Reflect.deleteProperty(Error, name);
    for (const object of reachable) {
      if (Object(object) !== object) continue;
      reachable.add(Object.getPrototypeOf(Object.freeze(object)));
      for (const key of Reflect.ownKeys(object)) {
        const { value, get, set } = Object.getOwnPropertyDescriptor(object, key) ?? {};
        reachable.add(value).add(get).add(set);
      }
    }
  }

  defineApi();
  propagateContext();
  makeDeterministic();
  freezeBuiltIns();

  return {
    /** @param {string} input */
    enter(input) {
      context = NO_REQUEST;
      output = "";
      effectCount = 0;
      try {
        dispatch(input);
      } catch (error) {
        fail(error);
      }
    },

    /** Runs the next task. Returns the output instead if there is none. */
    resume() {
      if (rejections.size > 0) fail(rejections.values().next().value);
      rejections.clear();
      const task = tasks.shift();
      if (!task) return output;
      context = task.context;
      try {
        task.run();
      } catch (error) {
        fail(error);
      }
      return undefined;
    },

    /** @type {(promise: unknown, reason: unknown, isHandled: boolean) => void} */
    trackRejection(promise, reason, isHandled) {
      if (isHandled) rejections.delete(promise);
      else rejections.set(promise, reason);
    },
  };
})();
