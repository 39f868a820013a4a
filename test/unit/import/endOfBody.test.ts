import { expect, test } from 'vitest'
import { endOfBody } from '#shared/reading/render/endOfBody.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../harness/ids.ts'

const BODY = '2027年工作计划\n一、总体要求\n坚持服务职工。'
const SIGNATURE = '柳湾学校工会\n2027年1月5日'

test.each([
  ['a signature', SIGNATURE, '柳湾学校工会'],
  ['a date alone', '2027年1月5日', '2027年1月5日'],
  ['a signature above an annex', `${SIGNATURE}\n附件1\n经费预算\n活动经费另行安排。`, '柳湾学校工会'],
  ['a list of attachments', `附件：经费预算表\n${SIGNATURE}`, '附件：经费预算表'],
  ['no signature', '未尽事宜另行通知。', undefined],
])('the body ends at %s', (_, ending, expected) => {
  expect(endOfBody(readSource(`${BODY}\n${ending}`, testId).blocks)?.text).toBe(expected)
})
