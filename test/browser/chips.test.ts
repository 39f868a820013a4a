/** She types a plan and puts it right by its chips alone, and a colleague does the same offline on a phone. */
import { expect, test } from 'vitest'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'

const { chair, member, open } = await fullStack()
await chair.bring('member', '孙莉')

const LINES = [
  '一、每月安排',
  '三月份：',
  '插花活动，经费2000元',
  '慰问孙莉',
  '节日慰问，人均200元',
  '带好雨具',
]

test('a typed plan is put right by its chips, at a desk and offline on a phone', async () => {
  const id = await chair.createPlan('桐湾小学工会2027年工作计划')
  const desk = await open(chair, id)
  const { chips, answers } = desk
  await desk.editor.clickEnd('工作计划')
  await desk.type('', ...LINES)
  await chips.open('带好雨具', '⋯')
  await answers.choose('普通文字')
  await chips.open('慰问孙莉', '孙莉？')
  await chips.set('插花', '＋ 日期', '3月8日')
  await chips.open('节日慰问', '200元/人？')
  await answers.item('另填金额').click()
  await answers.total.fill('8000')
  await desk.press('Enter')
  await expect.poll(() => chips.subtotals()).toEqual(['10,000元'])
  expect(await chips.dashed()).toEqual([])
  await desk.status('saved').waitFor()

  const phone = await open(member, id, PHONE)
  await phone.restartOffline()
  await phone.chips.set('插花', '2,000元', '2400')
  await phone.goOnline()
  await chips.chip('插花', '2,400元').waitFor()

  const { plan } = TypedPlan.parse(await (await chair.request('GET', `/plans/${id}/plan`)).json())
  expect(plan.monthly).toMatchObject([
    { time: '3月8日', amount: { value: 2400 } },
    { title: '慰问孙莉', owners: ['孙莉'] },
    { amount: { value: 8000 } },
  ])
})
