import { expect, test } from 'vitest'
import { decisionsOf } from '#shared/reading/table/decisions.ts'
import { linesIn, planOf, rowsIn, written } from '../../harness/operations.ts'

const planWith = (line: string) =>
  planOf(`## ${/\p{Script=Han}/u.test(line) ? '重点工作' : 'Priorities'}\n${line}`)

test.each([
  '9月底前建成两座凉亭，经费300元，由王芳负责。',
  '9月底前，建成两座凉亭（负责人：王芳；经费：300元）。',
  'Install 2 benches by June (Owner: Tom; Budget: £300).',
])('[R12] a phrase with two rows asks, and either row alone keeps the sum: %s', (line) => {
  const text = planWith(line)
  expect(decisionsOf(text)).toMatchObject([{ kind: 'duplicate' }])
  for (const entry of rowsIn(text)) {
    const after = written(text, { type: 'drop', entry })
    expect(rowsIn(after)).toMatchObject([{ cost: { value: 300 } }])
    expect([decisionsOf(after), linesIn(after)]).toEqual([[], linesIn(text)])
  }
})

test.each(['5月购置图书300册，并举办读书会。', '6月底前举办讲座2场。', '3月开展培训，参与率达到90%。'])(
  '[R12] a task with a target of its own keeps both rows without a question: %s',
  (line) => {
    const text = planWith(line)
    expect([rowsIn(text).length, decisionsOf(text)]).toEqual([2, []])
  },
)
