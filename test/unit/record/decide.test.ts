import { describe, expect, it } from 'vitest'
import { BlockId, EventId, UserId } from '#shared/plan/ids.ts'
import { decide } from '#shared/record/decide.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { INITIAL_STATE, reduce } from '#shared/record/reduce.ts'
import { Role, Stage } from '#shared/record/roles.ts'

const [own, others, answered, erased, missing] = ['own', 'others', 'answered', 'gone', 'nobodys'].map(
  (name) => EventId.parse(name.padEnd(22, '_')),
) as [EventId, EventId, EventId, EventId, EventId]
const me = UserId.parse('me'.padEnd(22, '_'))
const other = UserId.parse('other'.padEnd(22, '_'))

const anchor = { block: BlockId.parse('b'), from: null, to: null, quote: '', before: '', after: '' }
const comment: PlanEventBody = { kind: 'comment', anchor, text: '好' }
const reply = (thread: EventId): PlanEventBody => ({ kind: 'reply', thread, text: '好' })
const resolve = (thread: EventId): PlanEventBody => ({ kind: 'resolve', thread })
const erase = (event: EventId): PlanEventBody => ({ kind: 'erase', event })

const state = reduce(INITIAL_STATE, [
  { id: own, author: me, at: 1, body: comment },
  { id: others, author: other, at: 2, body: comment },
  { id: answered, author: other, at: 3, body: null },
  { id: EventId.parse('reply'.padEnd(22, '_')), author: me, at: 4, body: reply(answered) },
  { id: erased, author: me, at: 5, body: null },
])

/** The decision for each role, in the order chair, member, delegate, reader. */
const decisions = (body: PlanEventBody, stage: Stage = 'draft'): string =>
  Role.options
    .map((role) => decide({ ...state, stage }, { author: me, role, at: 6, body }) ?? 'yes')
    .join(' ')

describe('deciding an event, per role', () => {
  it.each([
    ['a comment in a draft', comment, 'draft', 'yes yes yes not-allowed'],
    ['a comment in a consultation', comment, 'consultation', 'yes yes yes not-allowed'],
    [
      'a comment once the text is frozen',
      comment,
      'ballot',
      'plan-frozen plan-frozen plan-frozen not-allowed',
    ],
    ['a reply', reply(others), 'draft', 'yes yes yes not-allowed'],
    [
      'a reply once the text is frozen',
      reply(others),
      'adopted',
      'plan-frozen plan-frozen plan-frozen not-allowed',
    ],
    ['a reply to an unknown thread', reply(missing), 'draft', 'not-found not-found not-found not-found'],
    ['a reply to an erased comment that has replies', reply(answered), 'draft', 'yes yes yes not-allowed'],
    ['a reply to an erased thread', reply(erased), 'draft', 'closed closed closed closed'],
    ['resolving one’s own thread', resolve(own), 'draft', 'yes yes yes not-allowed'],
    ['resolving another user’s thread', resolve(others), 'draft', 'yes yes not-allowed not-allowed'],
    [
      'resolving a thread in a frozen plan',
      resolve(others),
      'ballot',
      'plan-frozen plan-frozen not-allowed not-allowed',
    ],
    ['erasing one’s own comment, at any stage', erase(own), 'closed', 'yes yes yes yes'],
    ['erasing another user’s comment', erase(others), 'draft', 'yes not-allowed not-allowed not-allowed'],
    ['erasing an erased comment', erase(erased), 'draft', 'closed closed closed closed'],
    ['erasing an unknown event', erase(missing), 'draft', 'not-found not-found not-found not-found'],
  ] as const)('%s', (_what, body, stage, expected) => {
    expect(decisions(body, stage)).toBe(expected)
  })

  it('[P6] moves between draft and consultation only, and only by the chair', () => {
    const allowed = Stage.options.flatMap((from) =>
      Stage.options
        .filter(
          (stage) => decisions({ kind: 'stage', stage }, from) === 'yes not-allowed not-allowed not-allowed',
        )
        .map((to) => `${from}→${to}`),
    )
    expect(allowed).toEqual(['draft→consultation', 'consultation→draft'])
    const refused = Stage.options.flatMap((from) =>
      Stage.options.map((stage) => decisions({ kind: 'stage', stage }, from)),
    )
    expect(new Set(refused)).toEqual(
      new Set(['yes not-allowed not-allowed not-allowed', 'not-allowed not-allowed not-allowed not-allowed']),
    )
  })
})
