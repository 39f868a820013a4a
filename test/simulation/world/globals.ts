/**
 * Gives this process's time and chance to the running simulation. It is loaded first, because lib0 keeps
 * the functions that it finds. The global timers are the server's; each tab has its own (browser/page.ts).
 */
import nodeCrypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'
import type { Clock, Timers } from './clock.ts'
import type { Random } from './random.ts'

export type Host = {
  clock: Clock
  random: Random
  serverTimers: () => Timers
  onRejection: (cause: unknown) => void
}

const START = Date.UTC(2026, 0, 8, 9)

let host: Host | null = null

function replace(owner: object, name: string, simulated: (host: Host, ...args: never[]) => unknown): void {
  const real = Reflect.get(owner, name) as (...args: never[]) => unknown
  const value = (...args: never[]): unknown => (host ? simulated(host, ...args) : real.apply(owner, args))
  Object.defineProperty(owner, name, { value, configurable: true, writable: true })
}

replace(Date, 'now', ({ clock }) => START + Math.floor(clock.now))
replace(performance, 'now', ({ clock }) => clock.now)
replace(Math, 'random', ({ random }) => random.fraction())
replace(crypto, 'getRandomValues', ({ random }, view: Uint8Array) => random.fill(view))
replace(nodeCrypto, 'randomBytes', ({ random }, size: number) => random.fill(Buffer.alloc(size)))
syncBuiltinESMExports()

// fake-indexeddb and the relay's group commit take their next turn with this.
replace(globalThis, 'setImmediate', ({ clock }, run: () => void) => clock.after(0, run))
for (const name of ['setTimeout', 'setInterval'] as const)
  replace(globalThis, name, ({ serverTimers }, run: () => void, ms: number) => serverTimers()[name](run, ms))
for (const name of ['clearTimeout', 'clearInterval'])
  replace(globalThis, name, ({ serverTimers }, handle: object) => serverTimers().clear(handle))

/** Runs `work` under a simulation's time and chance. Only one can run at a time. */
export async function simulated<T>(next: Host, work: () => Promise<T>): Promise<T> {
  const listeners = process.listeners('unhandledRejection')
  process.removeAllListeners('unhandledRejection').on('unhandledRejection', next.onRejection)
  host = next
  try {
    return await work()
  } finally {
    host = null
    process.off('unhandledRejection', next.onRejection)
    for (const listener of listeners) process.on('unhandledRejection', listener)
  }
}
