import { expect, test } from 'vitest'
import {
  type AckState,
  type Reply,
  INITIAL_ACK_STATE,
  type FrameOutcome,
  refusalToWrite,
  settleFrame,
} from '../../../server/relay/connection/ackState.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'

/**
 * Runs frames written as letters: k kept, g gap, r refused, R refused for another reason; K and G are sync
 * step 2.
 */
function play(frames: string): { settled: number; answers: string } {
  let state: AckState = INITIAL_ACK_STATE
  let answers = ''
  const short: Record<Reply['kind'], string> = { none: '-', stale: 'stale', resync: '?', refused: 'x' }
  for (const [index, frame] of frames.split('').entries()) {
    const at = { nth: index + 1, step2: frame === 'K' || frame === 'G' }
    const outcome: FrameOutcome =
      frame === 'r' || frame === 'R'
        ? { ...at, kind: 'refused', code: frame === 'r' ? 'not-allowed' : 'malformed' }
        : { ...at, kind: frame.toLowerCase() === 'k' ? 'kept' : 'gap' }
    const settled = settleFrame(state, outcome)
    state = settled.ackState
    answers += short[settled.reply.kind]
  }
  return { settled: state.settled, answers }
}

test.each([
  ['Kkk', 3, '---'],
  ['Kg', 1, '-?'],
  ['Kgk', 1, '-?-'],
  ['Kgkg', 1, '-?--'],
  ['KgkK', 4, '-?--'],
  ['KgG', 1, '-??'],
  ['Krk', 3, '-x-'],
  ['Krg', 2, '-x?'],
  ['Krgr', 2, '-x?x'],
  ['Krgrg', 2, '-x?xx'],
  ['Krrg', 4, '-xxx'],
  ['KrRg', 3, '-xx?'],
  ['KgGGGGGGGG', 1, '-????????x'],
  ['KgGGGGGGGKgG', 10, '-????????-??'],
  ['Krkrg', 4, '-x-x?'],
])('[W4][W6] frames %s settle %i and are answered %s', (frames, settled, answers) => {
  expect(play(frames)).toEqual({ settled, answers })
})

test('[W13] writing is refused for an old schema, a frozen plan or a non-writer', () => {
  const access = { role: 'member', stage: 'draft' } as const
  expect(refusalToWrite(access, TEXT_SCHEMA - 1)).toBe('old-schema')
  expect(refusalToWrite(access, TEXT_SCHEMA)).toBeNull()
  expect(refusalToWrite(access, null)).toBeNull()
  expect(refusalToWrite({ ...access, stage: 'ballot' }, null)).toBe('plan-frozen')
  expect(refusalToWrite({ role: 'delegate', stage: 'draft' }, null)).toBe('not-allowed')
})
