import { expect, test } from 'vitest'
import { exclusionOf, EXCLUSIONS } from '#shared/reading/reader/goals/exclusions.ts'
import { figureContextOf } from '#shared/reading/reader/goals/figureRule.ts'
import { targetOf, TARGET_RULES } from '#shared/reading/reader/goals/targets.ts'
import { figuresIn } from '#shared/reading/reader/values/figures.ts'
import { goalsOf, planGoalsOf, planOf } from '../../../harness/reading.ts'

test.each(EXCLUSIONS)('$name is the first rule to exclude $example', ({ name, example }) => {
  expect(
    figuresIn(example).map((figure) => exclusionOf(figureContextOf(figure, example, '', false))),
  ).toContain(name)
  expect(goalsOf(example)).toEqual([])
})

test.each(TARGET_RULES)('$name is the first rule to accept $example', ({ name, example }) => {
  expect(figuresIn(example).map((figure) => targetOf(figureContextOf(figure, example, '', false)))).toEqual([
    name,
  ])
  expect(goalsOf(example)).toHaveLength(1)
})

test.each([
  ['在两个厂区开展读书活动', []],
  ['力争在三所分校举办讲座4场', ['4场']],
  ['在3个车间建立工会小组', ['3个']],
  ['在20个班组开展劳动竞赛', ['20个']],
])('a count of venues is not a goal, but a count of places reached is: %s', (text, goals) => {
  expect(planGoalsOf(`一、工作目标\n${text}。`)).toEqual(goals)
})

test.each([
  '一、主要工作\n1、4月举办棋赛2场。\n2、9月底前参保率达到90%。\n3、12月清点图书。',
  '四月份：\n举办棋赛2场\n九月份：\n1、参保率达到90%\n2、清点图书',
])('a rate in a monthly item is also a goal: %j', (text) => {
  const { goals, monthly } = planOf(text)
  expect(goals).toMatchObject([{ value: 90, deadline: { month: 9 } }])
  expect(monthly).toHaveLength(3)
})
