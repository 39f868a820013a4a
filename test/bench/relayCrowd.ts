/** What a crowd waits for: to be told that its keys are saved, and to be back after a restart. Only ours does either. */
import { setTimeout as sleep } from 'node:timers/promises'
import * as decoding from 'lib0/decoding'
import * as Y from 'yjs'
import { MESSAGE, readAck, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { quantile } from './figures.ts'
import type { Target } from './relayTargets.ts'
import { basePlan, typingOf } from './relayText.ts'
import { sized } from './quick.ts'

export const TYPISTS = sized(50, 2)
const KEYS = sized(100, 3)
const KEY_MS = 100
export const RETURNING = sized(1_000, 5)
const IN_A_PLAN = 5
const BASE = basePlan()

/** Fast typists in one plan: from each key to its acknowledgement. */
export async function acknowledgements(target: Target): Promise<Record<string, number>> {
  const plan = await target.plan(BASE)
  const waits: number[] = []
  const type = async (frames: Uint8Array[], writer: number): Promise<void> => {
    const sentAt: number[] = []
    const saved = Promise.withResolvers<void>()
    let acked = 0
    const socket = await target.open(plan, (message) => {
      if (message[0] !== MESSAGE.ack) return
      const { count } = readAck(decoding.createDecoder(message.subarray(1)))
      for (const at of sentAt.slice(acked, count)) waits.push(performance.now() - at)
      acked = count
      if (acked === KEYS) saved.resolve()
    })
    await sleep(500 + (writer * KEY_MS) / TYPISTS)
    for (const frame of frames) {
      sentAt.push(performance.now())
      socket.send(frame)
      await sleep(KEY_MS)
    }
    await saved.promise
    socket.close()
  }
  await Promise.all(Array.from({ length: TYPISTS }, (_, writer) => typingOf(BASE, writer, KEYS)).map(type))
  return { 'ms until saved, p50': quantile(waits, 0.5), 'ms until saved, p99': quantile(waits, 0.99) }
}

/** Everybody comes back at once with the text that they had and a word typed meanwhile, until all is answered and saved. */
export async function comingBack(target: Target): Promise<Record<string, number>> {
  const plans: string[] = []
  while (plans.length * IN_A_PLAN < RETURNING) plans.push(await target.plan(BASE))
  const question = syncFrame(SYNC.step1, Y.encodeStateVectorFromUpdate(BASE))
  const words = Array.from({ length: IN_A_PLAN }, (_, writer) => typingOf(BASE, writer, 1)).flat()
  const comeBack = async (plan: string, word: Uint8Array) => {
    const [answered, saved] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
    const take = ([type, step]: Buffer): void => {
      if (type === MESSAGE.sync && step === SYNC.step2) answered.resolve()
      if (type === MESSAGE.ack) saved.resolve()
    }
    const socket = await target.open(plan, take, question)
    socket.send(word)
    await Promise.all([answered.promise, saved.promise])
    return socket
  }
  await target.restart?.()
  const begun = performance.now()
  const sockets = await Promise.all(words.flatMap((word) => plans.map((plan) => comeBack(plan, word))))
  const seconds = (performance.now() - begun) / 1_000
  for (const socket of sockets) socket.close()
  return { 's until the last is in step': seconds }
}
