import { expect, test } from 'vitest'
import { questionsOf } from '#shared/reading/reader/questions.ts'
import { writeChoice } from '../../harness/merge/clientModules.ts'
import { editorOf, typedOf } from '../../harness/taskRows.ts'

/** Gives the first open question each choice in turn. Returns the last lines, and the kinds of the questions left. */
async function answered(source: string, ...choices: number[]): Promise<[string[], string[]]> {
  const author = editorOf(source)
  for (const choice of choices) {
    const [question] = questionsOf(typedOf(author))
    if (question?.kind !== 'doubt' && question?.kind !== 'months' && question?.kind !== 'amount')
      throw new Error('nothing is in doubt')
    writeChoice(author.editor, question, choice)
    // Verdicts reach the reader in a microtask.
    await Promise.resolve()
  }
  const typed = typedOf(author)
  return [typed.blocks.slice(2).map(({ text }) => text), questionsOf(typed).map(({ kind }) => kind)]
}

const FIGURES = '2026年工作计划\n一、工作目标\n1、筹集慰问金600010000元。\n2、完成调研35项。'

test.each([
  [[1], ['筹集慰问金6000—10000元。', '完成调研35项。'], ['doubt']],
  [[1, 0], ['筹集慰问金6000—10000元。', '完成调研35项。'], []],
  [[1, 1], ['筹集慰问金6000—10000元。', '完成调研3—5项。'], []],
  [[0], ['筹集慰问金600010000元。', '完成调研35项。'], ['doubt']],
])('[R5] choices %j write their figures, and leave the other doubts open', async (choices, lines, left) => {
  expect(await answered(FIGURES, ...choices)).toEqual([lines, left])
})

test.each([0, 1])('[R5] choice %i settles a heading that may start with a list number', async (choice) => {
  const source =
    '2026年工作计划\n一、指导思想\n围绕中心。\n二、月程安排\n三、四月份：\n1、春游\n五月份：\n1、劳动竞赛'
  expect(await answered(source, choice)).toEqual([['围绕中心。', '月程安排', '春游', '劳动竞赛'], []])
})
