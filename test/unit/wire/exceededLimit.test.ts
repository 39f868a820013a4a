import { expect, test, vi } from 'vitest'
import { describeLimit, limitWords } from '../../../client/i18n/limits.ts'
import { MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { ANCHOR, newId, TestApp } from '../../harness/testApp.ts'

vi.hoisted(() => vi.stubGlobal('localStorage', { getItem: () => 'zh-Hans' }))

const long = (max: number): string => '长'.repeat(max + 1)

test('a field over its limit is still malformed, and is named with the limit', async () => {
  const chair = await new TestApp().chair()
  const events = `/plans/${await chair.plan()}/events`
  const comment = { kind: 'comment', anchor: ANCHOR, text: long(MAX_COMMENT_LENGTH) }
  const cases = [
    [events, { id: newId(), body: comment }, 'body.text', MAX_COMMENT_LENGTH, 'characters'],
    ['/roster', { names: ['李文', long(MAX_NAME_LENGTH)] }, 'names.1', MAX_NAME_LENGTH, 'characters'],
    ['/search', { query: long(100) }, 'query', 100, 'characters'],
    ['/invites', { role: 'member', plan: null, days: 1e30 }, 'days', 90, 'value'],
  ] as const
  for (const [path, body, field, max, unit] of cases) {
    const answer = await chair.send('POST', path, body)
    expect([answer.said, answer.as(RefusalBody).limit]).toEqual(['400 malformed', { field, max, unit }])
  }
  expect((await chair.send('POST', '/search', { query: 3 })).as(RefusalBody).limit).toBeUndefined()
})

test('the message names the field in each language', () => {
  const limit = { field: 'body.tally.observers', max: 9, unit: 'items' } as const
  expect(Object.values(limitWords).map((words) => describeLimit(limit, words))).toEqual([
    '“列席人员”最多 9 项，请删减后再试。',
    '「列席人員」最多 9 項，請刪減後再試。',
    '“Observers” takes at most 9 entries. Remove some and try again.',
  ])
})
