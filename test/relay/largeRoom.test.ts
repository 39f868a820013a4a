import { once } from 'node:events'
import * as decoding from 'lib0/decoding'
import { expect, onTestFinished, test } from 'vitest'
import { awarenessFrame } from '../../server/relay/awareness/frames.ts'
import { MESSAGE, readRecord } from '#shared/wire/messages.ts'
import { post } from '../harness/adoption.ts'
import { startTestServer } from '../harness/testServer.ts'
import { dial, openRaw } from '../harness/rawClient.ts'
import { ANCHOR } from '../harness/testApp.ts'

test('a room that batches its broadcasts delivers every event in order, and presence', async () => {
  const { server, chair, delegate } = await startTestServer({ GONGNI_SOCKETS_PER_SESSION: '200' })
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan('工作计划\n正文。')
  const received = await Promise.all(
    Array.from({ length: 110 }, async () => {
      const seqs: number[] = []
      const socket = dial(delegate, plan, {}).on('error', () => undefined)
      socket.on('message', (frame: Buffer) => {
        if (frame[0] === MESSAGE.record) seqs.push(readRecord(decoding.createDecoder(frame.subarray(1))))
      })
      await once(socket, 'message')
      return seqs
    }),
  )
  for (const text of ['甲', '乙', '丙']) await post(chair, plan, { kind: 'comment', anchor: ANCHOR, text })
  await expect.poll(() => received, { timeout: 10_000 }).toEqual(received.map(() => [1, 2, 3]))

  const [sender, watcher] = [await openRaw(chair, plan), await openRaw(delegate, plan)]
  sender.raw(awarenessFrame([{ client: 7, clock: 1, json: '{}' }]))
  await watcher.until(() => Buffer.concat(watcher.awareness).includes('周主席'))
})
