// Starts the servers that some tests need as child processes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

const START_TIMEOUT_MS = 60_000;

/** Returns a loopback port that is currently unused. */
export async function freePort() {
  const probe = createServer().listen(0, "127.0.0.1");
  await once(probe, "listening");
  const { port } = probe.address();
  await once(probe.close(), "close");
  return port;
}

/** Runs a command and waits until `url` answers. Returns a function that stops the command and its children. */
export async function startServer([program, ...args], url, env = process.env) {
  // A process group of its own lets one signal reach all the children.
  const child = spawn(program, args, { env, detached: true, stdio: ["ignore", "ignore", "pipe"] });
  let output = "";
  child.stderr.on("data", (text) => {
    output += text;
  });
  await once(child, "spawn");
  const exited = once(child, "exit");
  const isRunning = () => child.exitCode === null && child.signalCode === null;
  const kill = () => isRunning() && process.kill(-child.pid);
  process.once("exit", kill);
  const stop = async () => {
    process.off("exit", kill);
    kill();
    await exited;
  };
  for (const deadline = Date.now() + START_TIMEOUT_MS; isRunning() && Date.now() < deadline; await sleep(100)) {
    if (await fetch(url, { method: "HEAD" }).catch(() => null)) return stop;
  }
  await stop();
  throw new Error(`${program} did not start:\n${output}`);
}
