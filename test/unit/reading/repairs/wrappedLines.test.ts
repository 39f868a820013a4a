import { describe, expect, test } from 'vitest'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../../harness/ids.ts'
import { headingsOf, itemsOf, planGoalsOf, planOf } from '../../../harness/reading.ts'

describe('[T1] wrapped lines are read as one and stored unchanged', () => {
  test('joins a line that ends in 每周', () =>
    expect(itemsOf('组建乒乓球队，由体育委员带队，每周\n二、四按时组织训练。')).toEqual([
      ' week 每周二、四按时组织训练',
    ]))
  test('joins a line that starts with an aside in brackets', () =>
    expect(itemsOf('三月份：1、技能比赛\n（焊工、钳工）。2、植树')).toEqual([
      '3 技能比赛（焊工、钳工）',
      '3 植树',
    ]))
  test('joins lines inside quotation marks', () =>
    expect(itemsOf('三月：\n1. 学习“八段\n锦”\n2. 植树')).toEqual(['3 学习“八段锦”', '3 植树']))
  test('joins an English line that starts in lowercase', () =>
    expect(
      itemsOf('March\n Finance Committee meets to consider all budget\n requests.\nApril\n Audit'),
    ).toEqual(['3 Finance Committee meets to consider all budget requests', '4 Audit']))
  test('quotes the text with its line break', () => {
    const [item] = planOf('活动由文体委员负责，五\n一、五四期间在河边举办健步走。').monthly
    expect(item?.quote ?? '').toContain('五\n一、五四')
  })
  test('never joins table rows', () =>
    expect(itemsOf('时间\t内容\n1月\t走访（困难职工\n2月\t联欢）')).toHaveLength(2))
})

test('does not join a list of long lines without full stops', () => {
  const tasks = [
    '开展元旦春节期间困难职工走访慰问活动并发放慰问品和慰问金',
    '召开第三届第二次职工代表大会审议公司年度工作报告',
    '组织庆祝三八国际劳动妇女节女职工健康讲座及插花体验活动',
    '举办五一劳动模范座谈会和先进班组事迹宣讲',
    '开展夏送清凉慰问高温作业岗位职工活动并发放防暑降温用品',
    '举办职工子女暑期托管班和金秋助学活动做好困难职工子女帮扶',
    '开展职工技能比武和岗位练兵活动',
  ]
  const { blocks } = readSource(['某某公司工会2026年工作要点', ...tasks].join('\n'), testId)
  expect(blocks.slice(1).map(({ text }) => text)).toEqual(tasks)
})

test('joins a line that starts with closing punctuation', () =>
  expect(itemsOf('3月份：\n1、开展女职工健康讲座\n。\n4月份：\n1、植树')).toEqual([
    '3 开展女职工健康讲座',
    '4 植树',
  ]))

test('joins a line that starts with a figure in wrapped text', () => {
  const wrapped = [
    '一、组织建设工作要在巩固已有成果的基础上继续向前推进，全年力争新发展会员',
    '50名，同时要把已经建立的各项制度落实到每一个班组，让全体会员都能够感受到工',
    '会组织的关心和温暖，并且要认真做好会员信息的采集和更新工作，确保不漏一人一',
    '户，还要继续办好职工书屋和职工夜校，丰富大家的业余生活，提高大家的综合素质。',
  ]
  expect(planGoalsOf(`工会工作计划\n${wrapped.join('\n')}`)).toContain('50名')
})

test('joins an English line that ends in an article', () =>
  expect(
    itemsOf('June\n1. Begin with the selection of speakers for the\nLuncheons.\n2. Call members.'),
  ).toEqual(['6 Begin with the selection of speakers for the Luncheons', '6 Call members']))

test('joins an unnumbered line between two list entries to the first', () =>
  expect(itemsOf('5月：\n1. 组织参加义务献血的职\n工休养\n2. 慰问劳模')).toHaveLength(2))

test('does not read the rest of a wrapped sentence as a heading', () => {
  expect(
    headingsOf(
      '2026年计划\n一、文体活动\n四是利用五\n\n一、五四、国庆等节日开展活动。\n每周\n\n二、四训练。\n二、自身建设\n加强学习。',
    ),
  ).toEqual(['一、文体活动', '二、自身建设'])
})

test('joins a word split before its last character, or after 不', () =>
  expect([
    itemsOf('7月至8月：每天为露天作业的班组送去酸梅汤和防暑药\n品；调整作业时间。'),
    planGoalsOf('一、目标\n办好职工书屋和夜校，全年夜校授课不\n少于24课时。'),
  ]).toEqual([['7,8 day 每天为露天作业的班组送去酸梅汤和防暑药品', '7,8 调整作业时间'], ['24课时']]))

test('does not join a heading numbered with a comma to the line above', () =>
  expect(
    headingsOf(
      '一，指导思想\n以服务教职工为中心，团结动员广大教职工\n二，主要工作\n组织教职工学习有关文件精神并写好心得体会\n三，工作安排\n3月召开座谈会',
    ),
  ).toHaveLength(3))
