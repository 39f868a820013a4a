import { describe, expect, test } from 'vitest'
import { goalsIn } from '#shared/reading/reader/goals/goals.ts'
import { goalsOf, planGoalsOf } from '../../../harness/reading.ts'

describe('verifiable "all" and "zero" statements are goals', () => {
  test.each([
    ['实现零事故', [['zero', 0, null]]],
    ['全年安全生产零责任事故', [['zero', 0, null]]],
    ['规模以上企业全部实现厂务公开', [['all', null, null]]],
    ['做到困难职工应帮尽帮', [['all', null, null]]],
    ['使每个困难家庭都能得到帮助', [['all', null, null]]],
    ['使每一位职工都能感受到温暖', []],
    ['为了使每位会员都能参加活动', []],
    ['实现工会组织全覆盖', [['all', null, null]]],
    ['确保不出现一个职工中暑', [['zero', 0, null]]],
    ['消灭责任火灾事故', [['zero', 0, null]]],
    ['消滅員工責任死亡事故', [['zero', 0, null]]],
    ['为全体会员办理互助保险', [['all', null, null]]],
    ['全体会员都要参加一个兴趣小组', [['all', null, null]]],
    ['为困难职工全部建档', [['all', null, null]]],
    ['确保不出任何安全事故', [['zero', 0, null]]],
    ['争取做到全部建会', [['all', null, null]]],
    ['每件提案都要有书面答复', [['all', null, null]]],
    ['停产车间的工人全部妥善安置', [['all', null, null]]],
    ['园区企业全部单独建会', [['all', null, null]]],
    ['做到件件有人管、事事有着落', []],
    ['做到件件有着落、事事有回音', []],
    ['职业病新增病例为零', [['zero', 0, null]]],
    ['夜班巡查覆盖全部楼层', [['all', null, null]]],
    ['评优结果全部在食堂门口公开', [['all', null, null]]],
    ['投訴個案全數於兩週內答覆', [['all', null, null]]],
    ['实现现有驿站全覆盖', [['all', null, null]]],
    ['为每名船员建立体检档案', [['all', null, null]]],
    ['新聘司机全部接受一次急救培训', [['all', null, null]]],
    ['搬迁期间仓库零意外', [['zero', 0, null]]],
    ['每位夜班司机年底都能收到一床毛毯', [['all', null, null]]],
    ['为每一位产妇送去礼包', [['all', null, null]]],
    ['为全部困难会员建立档案', [['all', null, null]]],
    ['做到每封建议信都有答复', [['all', null, null]]],
    ['全部新进职工加入工会', [['all', null, null]]],
    ['休息室年底前全部装上暖气', [['all', null, null]]],
    ['提案全部当面答复', [['all', null, null]]],
    ['做到没有一名职工子女失学', [['zero', 0, null]]],
    ['分会不发生违规发放补贴的问题', [['zero', 0, null]]],
    ['工伤事故一起也不能发生', [['zero', 0, null]]],
    ['加班工资一分不欠', [['zero', 0, null]]],
    ['全院没有一名职工因违纪受处分', [['zero', 0, null]]],
    ['消防演练人人过关', [['all', null, null]]],
    ['临时工参加工伤保险一个不少', [['all', null, null]]],
    ['求助的职工全部得到答复', [['all', null, null]]],
    ['为全体保洁员投保意外险', [['all', null, null]]],
    ['全院职工都做上体检', [['all', null, null]]],
    ['让每位夜班护士都吃上热饭', [['all', null, null]]],
    ['让每个人都有真本领', []],
    ['形成人人有指标、个个想争先的局面', []],
    ['每一名困难职工子女都不因贫困而失学', [['all', null, null]]],
    ['来信封封有回音', [['all', null, null]]],
    ['展品搬运零损伤', [['zero', 0, null]]],
    ['欠薪一件也不发生', [['zero', 0, null]]],
    ['欠缴的会费全部收齐', [['all', null, null]]],
    ['不让一名职工子女因贫辍学', [['zero', 0, null]]],
    ['来信无一件积压', [['zero', 0, null]]],
  ])('%s', (text, expected) => expect(goalsOf(text)).toEqual(expected))
  test.each([
    ['实现工伤事故“零”目标', 'zero', 0],
    ['确保无一例重大安全事故', 'zero', 0],
  ])('%s', (text, comparator, value) => expect(goalsIn(text)).toMatchObject([{ comparator, value }]))
})

test('counts each zero goal of a clause', () => expect(goalsOf('食品安全零投诉、零事故')).toHaveLength(2))

test('a quoted zero is a goal, but "avoid where possible" is not', () => {
  expect(goalsOf('力争实现“零死亡”、“零事故”的目标。')).toHaveLength(2)
  expect(goalsOf('尽可能避免各类投诉。')).toEqual([])
})

test.each([
  'All parents are welcome.',
  'All parents are members of the PTA.',
  'All families are warmly invited to attend by June.',
  'All parents will be invited.',
  'All members will agree that it was a good year.',
  'Every child is different.',
  'Each class has a representative.',
  'All meetings are held in the library.',
  'All members receive our newsletter.',
  'We encourage all parents to join.',
  'It is open for all families to enjoy.',
  'We would love for all parents to attend.',
  '欢迎全员参加。',
  '全体教职工均可参加。',
  '所有会员都可以自愿报名。',
])('a courtesy or a description in prose is no goal: %s', (text) => expect(goalsIn(text)).toEqual([]))

test.each([
  'All volunteers will be trained.',
  'Every class will have a representative.',
  'All new members must sign the code of conduct.',
  'All stewards to attend a first-aid course.',
  'We will make sure that every family receives a visit and all helpers are checked.',
  'All volunteers are trained by June.',
])('a commitment for everyone is one: %s', (text) =>
  expect(goalsIn(text)).toMatchObject([{ comparator: 'all' }]),
)

test.each([
  ['安全生产，人人有责。', 0],
  ['努力营造人人参与、人人共享的良好氛围。', 0],
  ['Our committee is 100% volunteer-run.', 0],
  ['力争厂务公开实现全覆盖。', 1],
  ['查出的隐患整改率为100%。', 1],
  ['We aim to train 100% of our volunteers.', 1],
])('in an introduction, a statement about everyone needs a resolve or a deadline: %s', (text, count) => {
  expect(planGoalsOf(`2027\n${text}\n一、月度安排\n三月份：\n1、春游`)).toHaveLength(count)
})
