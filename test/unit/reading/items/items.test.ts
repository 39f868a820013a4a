import { expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

test('a clause can narrow a quarter to one month', () =>
  expect(
    itemsOf('某工会计划\n第四季度\n1.征集摄影作品，11月中旬布展。\n2.先办初赛，10月复赛，12月决赛。'),
  ).toEqual(['11 mid 征集摄影作品，11月中旬布展', '10,11,12 先办初赛，10月复赛，12月决赛']))

test('a second time column gives the part of the month', () =>
  expect(
    itemsOf(
      '活动安排表\n月份\t活动内容\t负责人\t时间\n4月\t诗歌朗诵会\t陈静\t4月中旬\n\t职工代表培训\t许平\t下旬\n9月\t歌咏比赛\t丁海\t国庆前\n12月\t会员测评\t陈静\t12月底',
    ),
  ).toEqual(['4 mid 诗歌朗诵会', '4 late 职工代表培训', '9 歌咏比赛', '12 late 会员测评']))

test('a deadline after the owner in brackets narrows a quarter', () =>
  expect(
    itemsOf('某工会要点\n第二季度\n1.修缮车棚（责任部门：后勤组；完成时限：5月底前）。\n2.办好书展。')[0],
  ).toMatch(/^5 late 修缮车棚/u))

test.each([
  ['三月份：\n召开例会\n3月下旬组织春游\n发放慰问品', [null, 'late', null]],
  ['三月份：\n3月上旬，召开例会\n发放慰问品\n3月底组织春游', ['early', null, 'late']],
  ['三月份：\n召开例会\n3月下旬：\n组织春游\n发放慰问品', [null, 'late', 'late']],
  ['三月份：\n召开例会\n3月下旬组织春游；发放慰问品', [null, 'late', 'late']],
])('part of a month passes down from a heading, not from a task: %j', (schedule, parts) =>
  expect(planOf(`某工会计划\n一、月程安排\n${schedule}`).monthly.map(({ part }) => part)).toEqual(parts),
)
