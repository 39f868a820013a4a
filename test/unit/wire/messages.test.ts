import * as decoding from 'lib0/decoding'
import { expect, test } from 'vitest'
import { MESSAGE, SYNC, syncFrame } from '#shared/wire/messages.ts'

test.each([0, 1, 127, 128, 16_383, 16_384, 3_000_000])('a sync frame of %i bytes reads back', (bytes) => {
  const payload = new Uint8Array(bytes).fill(7)
  const decoder = decoding.createDecoder(syncFrame(SYNC.update, payload))
  expect([decoding.readVarUint(decoder), decoding.readVarUint(decoder)]).toEqual([MESSAGE.sync, SYNC.update])
  expect(Buffer.compare(decoding.readVarUint8Array(decoder), payload)).toBe(0)
  expect(decoding.hasContent(decoder)).toBe(false)
})
