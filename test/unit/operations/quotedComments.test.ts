/** Comments and wordings that a program places by a block and a quote. */
import { expect, test } from 'vitest'
import { RawEvent } from '#shared/record/events.ts'
import { CommentFields } from '#shared/record/threads.ts'
import { hasPositions } from '#shared/text/anchorPositions.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { createPlan, programOf } from '../../harness/program.ts'
import { type Answer, newId, TestApp } from '../../harness/testApp.ts'

const NULLS = { from: null, to: null, before: '', after: '' }

const stored = (answer: Answer) => CommentFields.parse(answer.as(RawEvent).body)

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await createPlan(chair, '## Actions\nPaint the hall, and clean the hall.')
  const program = await programOf(chair, plan, 'delegate')
  const { doc } = await app.store.texts.load(plan)
  const [, heading, block] = blocksOfDoc(doc).blocks.map(({ id }) => id)
  const post = (body: object, id = newId()): Promise<Answer> =>
    program.send('POST', '/events', { id, body: { kind: 'comment', ...body } })
  return { doc, heading, block, post }
}

test.for([
  ['only a block and a quote', {}],
  ['an anchor of nulls', NULLS],
] as const)('a wording with %s can be accepted', async ([, rest]) => {
  const { doc, block, post } = await setUp()
  const [id, body] = [
    newId(),
    { anchor: { block, quote: 'clean the', ...rest }, suggestion: 'air the', text: '' },
  ]
  const answer = await post(body, id)
  expect([answer.said, (await post(body, id)).body]).toEqual(['201', answer.body])
  expect(hasPositions(stored(answer).anchor)).toBe(true)
  expect(applySuggestion(doc, stored(answer))).toEqual({ outcome: 'applied' })
  expect(blocksOfDoc(doc).blocks[2]?.text).toBe('Paint the hall, and air the hall.')
})

test('a comment is on its quote, or without one on its section', async () => {
  const { heading, block, post } = await setUp()
  const onWords = await post({ anchor: { block, quote: 'hall', before: 'clean the ' }, text: 'Which?' })
  expect(stored(onWords).anchor).toMatchObject({ quote: 'hall', after: '.', from: expect.any(String) })
  const onSection = await post({ anchor: { block: heading }, text: 'Who?' })
  expect(stored(onSection).anchor).toMatchObject({ quote: 'Actions', from: null, digest: expect.any(String) })
})

test('a wording without a place is refused with the reason', async () => {
  const { block, post } = await setUp()
  const cases: [object, RegExp][] = [
    [{ block, quote: 'the roof' }, /does not have these words/u],
    [{ block, quote: 'the hall' }, /twice/u],
    [{ block }, /Needs the words/u],
    [{ block: 'nowhere', quote: 'Paint' }, /no block/u],
    [{ block, quote: 'Paint' }, /Must change words/u],
  ]
  for (const [anchor, reason] of cases)
    expect(
      (await post({ anchor, suggestion: 'Paint', text: '' })).body,
      JSON.stringify(anchor),
    ).toMatchObject({
      refusal: 'malformed',
      invalid: { reason: expect.stringMatching(reason) },
    })
})
