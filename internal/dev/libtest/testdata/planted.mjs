// @ts-check
// A driver with a hand-written Redis lock. Its argument names a mistake, or is "none".
import { randomUUID } from "node:crypto";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Redis } from "../../../../examples/node-redlock/node_modules/ioredis/built/index.js";

const mistake = process.argv[2];
const ifOwner = "if redis.call('GET', KEYS[1]) ~= ARGV[1] then return 0 end return ";
const renewScript = `${ifOwner}redis.call('PEXPIRE', KEYS[1], ARGV[2])`;
const freeScript = `${ifOwner}redis.call('DEL', KEYS[1])`;
const pollMs = 500;

/** @type {Redis} */ let client;
/** @type {NodeJS.Timeout[]} */ const watchdogs = [];
let [ttl, key, owner] = [0, "", ""];

async function take() {
  if (mistake === "getset") {
    const now = Date.now(); // the value is the end of the lease
    if (await client.setnx(key, now + ttl)) return true;
    const end = await client.get(key);
    return end !== null && Number(end) < now && (await client.getset(key, now + ttl)) === end;
  }
  if (mistake === "setnx-expire") return (await client.setnx(key, owner)) && (await client.pexpire(key, ttl));
  return client.set(key, owner, "PX", ttl, "NX");
}

function renew() {
  const plain = mistake === "unstopped-watchdog" || mistake === "plain-pexpire";
  const reply = plain ? client.pexpire(key, ttl) : client.eval(renewScript, 1, key, owner, ttl);
  reply.catch((error) => {
    console.error(error); // the next renewal may still be in time
    if (mistake === "dying-watchdog") clearInterval(watchdogs.at(-1));
  });
}

/** @type {Record<string, (...words: string[]) => Promise<string | void>>} */
const verbs = {
  async open(port, ttlMs) {
    client = new Redis(Number(port), "127.0.0.1", { retryStrategy: () => pollMs, maxRetriesPerRequest: 0 });
    ttl = Number(ttlMs);
  },
  async acquire(name, waitMs) {
    [key, owner] = [`lock:${name}`, randomUUID()];
    for (let retries = Math.floor(Number(waitMs) / pollMs); !(await take()); retries--) {
      if (retries === 0) return "no";
      await sleep(pollMs);
    }
    watchdogs.push(setInterval(renew, ttl / 3));
  },
  async release() {
    if (mistake !== "unstopped-watchdog") clearInterval(watchdogs.pop());
    if (mistake === "plain-delete" || mistake === "getset") {
      await client.del(key);
    } else if (mistake === "get-then-delete") {
      if ((await client.get(key)) === owner) await client.del(key);
    } else {
      await client.eval(freeScript, 1, key, owner);
    }
  },
  async close() {
    watchdogs.splice(0).forEach(clearInterval);
    client.disconnect();
  },
};

console.log("ready 1");
for await (const line of createInterface({ input: process.stdin })) {
  const [verb, ...words] = line.split(" ");
  console.log((await verbs[verb](...words).catch((error) => `error ${error}`)) ?? "ok");
}
process.exit();
