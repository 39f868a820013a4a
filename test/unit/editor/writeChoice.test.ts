import { expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { readText } from '#shared/writing/write.ts'
import { bindingOf } from '../../../client/editor/yjs/binding.ts'
import { writeChoice } from '../../harness/merge/clientModules.ts'
import { editorOf, typedOf } from '../../harness/taskRows.ts'

/** Gives the first open question each choice in turn. Returns the last lines, and the kinds of the questions left. */
function answered(source: string, ...choices: number[]): [string[], string[]] {
  const author = editorOf(source)
  const asked = () => {
    // A headless editor reads new decisions only with its next edit.
    const doc = bindingOf(author.editor.state)?.doc
    const typed = doc ? readText(blocksOfDoc(doc)) : typedOf(author)
    const table = taskTableOf(typed.plan, typed.blocks)
    return { rows: table.rows, questions: openQuestions(typed, table).filter((one) => one.kind === 'doubt') }
  }
  for (const choice of choices) {
    const { rows, questions } = asked()
    const [question] = questions
    const row = rows.find(({ key }) => key === question?.row)
    if (!row || !question?.choices) throw new Error('nothing is in doubt')
    writeChoice(author.editor, row, question.choices, choice)
  }
  const typed = typedOf(author)
  expect(typed.blocks.filter(({ fix }) => fix)).toEqual([])
  return [typed.blocks.slice(2).map(({ text }) => text), asked().questions.map(({ kind }) => kind)]
}

const FIGURES = '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项。'

test.each([
  [[1], ['筹集慰问金6000—10000元。', '完成调研35项。'], ['doubt']],
  [[1, 0], ['筹集慰问金6000—10000元。', '完成调研35项。'], []],
  [[1, 1], ['筹集慰问金6000—10000元。', '完成调研3—5项。'], []],
  [[0], ['筹集慰问金600010000元。', '完成调研35项。'], ['doubt']],
])('[R5] choices %j write their figures, and leave the other doubts open', (choices, lines, left) => {
  expect(answered(FIGURES, ...choices)).toEqual([lines, left])
})

test.each([0, 1])('[R5] choice %i settles a heading that may start with a list number', (choice) => {
  const source =
    '2026年工作计划\n一、指导思想\n围绕中心。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、劳动竞赛'
  expect(answered(source, choice)).toEqual([['围绕中心。', '月程安排', '春游', '劳动竞赛'], []])
})

test.each([
  [0, '今年要完成调研35项。'],
  [1, '今年要完成调研3—5项。'],
])('[R5] choice %i settles a figure in prose', (choice, line) => {
  const source = '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n二、措施\n今年要完成调研35项。'
  expect(answered(source, 1, choice)).toEqual([['筹集慰问金6000—10000元。', '措施', line], []])
})
