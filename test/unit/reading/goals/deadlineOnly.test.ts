import { expect, test } from 'vitest'
import { planOf } from '../../../harness/reading.ts'

const entriesOf = (sentence: string): number[] => {
  const { goals, monthly } = planOf(sentence)
  return [goals.length, monthly.length]
}

test.each([
  'By 30 June, recruit at least 12 new stewards.',
  'Train at least 12 stewards before the end of May, led by Ana Silva.',
  '5月底前培训小组长不少于12人。',
  '培训小组长12人以上，5月底前完成，由何静负责。',
])('the deadline of a target is no task: %s', (sentence) => expect(entriesOf(sentence)).toEqual([1, 0]))

test.each([
  'Train at least 12 stewards in May.',
  '5月底前建成职工书屋2间。',
  '5月底前办好夜校，培训小组长不少于12人。',
])('dated work stays beside its goal: %s', (sentence) => expect(entriesOf(sentence)).toEqual([1, 1]))
