import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { checkCommand } from '../../../server/cli/check.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

function check(text: string, ...flags: string[]) {
  const file = join(tempFolder(), 'plan.txt')
  writeFileSync(file, text)
  return runCommand(checkCommand, file, ...flags)
}

const TITLE = '青禾中学工会2027年工作计划'

test('prints the findings and the questions in the order of the text, and exits with 0', async () => {
  const sentence = '另有上级补助5000元'
  const { code, out } = await check(
    `设为首页 | 加入收藏\n${TITLE}\n一、措施\n${sentence}。\n三、要求\n各组应地制宜。`,
    '--json',
  )
  const [message, block] = [expect.stringMatching(/./u), expect.stringMatching(/^b\d+$/u)]
  expect(code).toBe(0)
  expect(JSON.parse(out)).toEqual([
    { kind: 'clutter', message, quote: '设为首页 | 加入收藏', block },
    { kind: 'question-sum', message, quote: sentence, block },
    { kind: 'number-differs', message, quote: '三、要求', block },
    { kind: 'wrong-word', message: expect.stringContaining('因地制宜'), quote: '各组应地制宜', block },
  ])
})

test('gives an empty array for a clean plan, and checks each plan of a collection by itself', async () => {
  const plans = ['一', '二'].map(
    (number) => `2027年工会工作计划篇${number}\n一、学习\n认真学习。\n二、活动\n积极参加。`,
  )
  expect(await check(plans.join('\n'), '--json')).toEqual({ code: 0, out: '[]\n', err: '' })
})

test('lists each finding above its words', async () => {
  const { out } = await check(`${TITLE}\n一、要求\n各组应地制宜。`)
  expect(out).toMatch(/^.*因地制宜.*\n {4}各组应地制宜\n.*1/u)
})

test.each([
  ['an empty file', ''],
  ['too many lines', '活动。\n'.repeat(50_001)],
  ['too many characters', '活'.repeat(1_000_001)],
])('refuses %s with one sentence', async (_, text) => {
  const { code, out, err } = await check(text, '--json')
  expect([code, out, err.trim().split('\n').length]).toEqual([1, '', 1])
})

test('needs exactly one plan', async () => expect((await runCommand(checkCommand)).code).toBe(2))
