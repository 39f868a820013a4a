import { describe, expect, it } from 'vitest'
import { applyEdit } from '#shared/plan/fields/fields.ts'
import { langOf } from '#shared/plan/blocks/lang.ts'
import type { EntryKind } from '#shared/reading/reader/fields/values.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { entryIn, newEntry, sentenceSpanOf } from '#shared/writing/fields/entry.ts'
import { type ChangedWords, rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import type { RewriteOptions } from '#shared/writing/fields/writeField.ts'
import { testId } from '../../harness/ids.ts'

const goal = (text: string, index = 0) => ({ ...newEntry('goal'), text, index })
const item = (text: string) => ({ ...newEntry('monthlyItem', [3]), text })

const written = (
  entry: ReturnType<typeof newEntry>,
  changes: ChangedWords,
  options?: RewriteOptions,
): string => rewriteEntry(entry, changes, langOf([entry.text]), options).edits.reduce(applyEdit, entry.text)

type Case = [string, ChangedWords, string]

describe('setting a field', () => {
  it.each<Case>([
    ['发展新会员。', { budget: '500元', target: '30人' }, '发展新会员（目标：30人；经费：500元）。'],
    [
      '发展新会员（责任人：王芳）',
      { due: '年底', owners: '李红' },
      '发展新会员（完成时限：年底；责任人：李红）',
    ],
    ['发展新会员（目标：30人；负责人：王芳）。', { target: '' }, '发展新会员（负责人：王芳）。'],
    ['发展新会员（负责人：王芳）。', { owners: '' }, '发展新会员。'],
    [
      '发展新会员',
      { target: '很多', due: '学期末', budget: '据实列支' },
      '发展新会员（目标：很多；完成时限：学期末；经费：据实列支）',
    ],
    ['发展新会员（经费：工会300元，行政200元）', { budget: '600元' }, '发展新会员（经费：600元）'],
    ['6月底前慰问职工不少于12人次。', { target: '约20人次', due: '9月底前' }, '9月底前慰问职工约20人次。'],
    [
      '6月底前由王芳负责慰问职工12人次。',
      { owners: '李红、张明' },
      '6月底前由李红、张明负责慰问职工12人次。',
    ],
    ['6月底前由王芳负责慰问职工12人次。', { due: '' }, '由王芳负责慰问职工12人次。'],
    ['6月底前由王芳负责慰问职工12人次。', { owners: '' }, '6月底前由王芳负责慰问职工12人次（负责人：—）。'],
    [
      '办讲座4场，由宣传部负责，各科室配合。',
      { owners: '王芳、各科室' },
      '办讲座4场，由王芳负责，各科室配合。',
    ],
    ['慰问职工12人次，经费3000元。', { budget: '约2万元' }, '慰问职工12人次，经费约2万元。'],
    // In the sentence, a limit would be a second goal.
    [
      '慰问职工12人次，经费3000元。',
      { budget: '不超过2万元' },
      '慰问职工12人次，经费3000元（经费：不超过2万元）。',
    ],
    ['发展会员', { what: '发展会员，办讲座4场', target: '30人' }, '发展会员，办讲座4场（目标：30人）'],
    ['新建球场2个，9月前新建浴室3间。', { due: '5月' }, '新建球场2个（完成时限：5月），9月前新建浴室3间。'],
    ['9月前新建球场2个，新建浴室3间。', { due: '5月' }, '9月前新建球场2个（完成时限：5月），新建浴室3间。'],
    ['Improve the staff room.', { target: '2 sofas' }, 'Improve the staff room (Target: 2 sofas).'],
    [
      'Recruit at least 20 new members by 30 June.',
      { target: '25 members', due: 'by 1 May' },
      'Recruit 25 members by 1 May.',
    ],
    ['Recruit 20 members by 30 June.', { due: '' }, 'Recruit 20 members by 30 June (Due: —).'],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { owners: '' }, 'Recruit 20 members. Budget: £5.'],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { budget: '' }, 'Recruit 20 members. Owner: Tom.'],
    ['发展新会员', { budget: '500元；负责人：王芳' }, '发展新会员（经费：500元；负责人 王芳）'],
  ])('of a goal: %s with %o', (text, changes, expected) => {
    expect(written(goal(text), changes)).toEqual(expected)
  })

  it.each<Case>([
    ['春游', { due: '5月' }, '春游'],
    ['春游', { due: '2028年1月' }, '春游（时间：2028年1月）'],
    ['春游', { due: '全年' }, '春游（时间：全年）'],
    ['春游', { due: '学期末', budget: '待定' }, '春游（时间：学期末；经费：待定）'],
    ['春游', { due: '5月中旬', status: '待定' }, '春游（时间：5月中旬；状态：待定）'],
    ['春游（时间：上午9点；地点：西山）', { due: '4月' }, '春游（时间：上午9点；地点：西山）'],
    ['春游（时间：上午9点）', { due: '4月2日' }, '春游（时间：上午9点；日期：4月2日）'],
    ['9日，春游。', { due: '4月2日' }, '9日，春游（时间：4月2日）。'],
    ['3月9日（周二）春游。', { due: '3月12日' }, '3月12日春游。'],
    ['棋赛，3月2日前报名，3月19日开赛。', { due: '3月4日前' }, '棋赛，3月4日前报名，3月19日开赛。'],
    ['春游，每人50元，共2000元。', { budget: '2500元' }, '春游，每人50元，共2500元。'],
    ['春游，每人50元。', { budget: '2500元' }, '春游，每人50元（经费：2500元）。'],
    ['春游，费用控制在900元以内。', { budget: '1200元' }, '春游，费用控制在900元以内（经费：1200元）。'],
    ['春游，费用控制在900元以内。', { budget: '1200元以内' }, '春游，费用控制在1200元以内。'],
    ['春游，路线待定。', { status: '' }, '春游，路线待定（本事项状态：—）。'],
    [
      '春游（责任领导：罗斌；责任人：何静）',
      { owners: '罗斌、高洁' },
      '春游（责任领导：罗斌；责任人：高洁）',
    ],
    ['春游（责任领导：罗斌；责任人：何静）', { owners: '高洁' }, '春游（责任领导：高洁）'],
    [
      '春游（牵头部门：团委；配合部门：车队）',
      { owners: '文体部、车队' },
      '春游（牵头部门：文体部；配合部门：车队）',
    ],
    ['双周五下午4:20-5:00打太极拳', { frequency: '每天' }, '每天打太极拳'],
    ['每周检查食堂（待定）', { frequency: '每月', status: '' }, '每月检查食堂'],
    ['每周召开一次例会', { frequency: '每月两次' }, '每周召开一次例会（频次：每月两次）'],
    ['每月开例会，定在每月第一个周一', { frequency: '每周' }, '每月开例会，定在每月第一个周一（频次：每周）'],
    ['每年三月组织植树', { frequency: '每季度' }, '每年三月组织植树（频次：每季度）'],
    ['Hold the quiz on 5 March.', { due: 'April' }, 'Hold the quiz in April.'],
    ['In March we hold the quiz.', { due: '9 April' }, 'On 9 April we hold the quiz.'],
    ['春游，经费500元。', { budget: '=400*20' }, '春游，经费8000元（400元×20）。'],
    ['春游，经费500元。', { budget: '3千元' }, '春游，经费3000元。'],
    ['春游', { owners: '何静（工会\n罗斌' }, '春游（负责人：何静 工会 罗斌）'],
    ['Dev is organising (Owner: Dev).', { owners: 'Maureen' }, 'Maureen is organising (Owner: Maureen).'],
    [
      'Gemma and Raj will run it (Owner: Gemma).',
      { owners: 'Gemma and Raj' },
      'Gemma and Raj will run it (Owner: Gemma and Raj).',
    ],
    [
      'Fireworks. Anneka has £800 for this.',
      { budget: '£800' },
      'Fireworks. Anneka has £800 for this (Budget: £800).',
    ],
    [
      '春游，车费900元，另需门票600元。',
      { budget: '1500元' },
      '春游，车费900元，另需门票600元（经费：1500元）。',
    ],
    ['4月17日清理海滩', { due: '4月' }, '4月17日清理海滩'],
    ['Dev’s farewell (Owner: Dev).', { owners: 'Maureen' }, 'Dev’s farewell (Owner: Maureen).'],
    ['女工委换届（负责人：女工委）', { owners: '何静' }, '女工委换届（负责人：何静）'],
  ])('of an item under March: %s with %o', (text, changes, expected) => {
    expect(written(item(text), changes)).toEqual(expected)
  })

  it('changes only its own figure or budget among several goals', () => {
    expect(written(goal('举办培训4期，编印简报4期。', 1), { target: '6期', budget: '900元' })).toBe(
      '举办培训4期，编印简报6期（本项经费：900元）。',
    )
  })

  it('leaves the goals before a paragraph’s last as they are', () => {
    expect(written(goal('举办培训4期。编印简报6期。', 1), { owners: '何静' })).toBe(
      '举办培训4期。编印简报6期（本项负责人：何静）。',
    )
  })

  it('gives earlier goals their own copy of a shared owner, so that the paper says what the table says', () => {
    expect(
      written(goal('举办培训4期。编印简报6期。新建球场2个（负责人：何静）。', 1), { owners: '罗斌' }),
    ).toBe('举办培训4期（负责人：何静）。编印简报6期（负责人：罗斌）。新建球场2个（负责人：何静）。')
  })

  it.each<[string, ChangedWords, string]>([
    ['慰问职工12人次，经费3000元。', { budget: '500元' }, '慰问职工12人次，经费3000元（经费：500元）。'],
    ['Fix 9 repairs in every ten.', { target: '90%' }, 'Fix 9 repairs in every ten (Target: 90%).'],
    ['新建球场2个，新建浴室3间。', { target: '5个' }, '新建球场2个（本目标指标：5个），新建浴室3间。'],
  ])('keeps the sentence on request: %s', (text, changes, expected) => {
    expect(rewriteEntry(goal(text), changes, langOf([text])).replacesWords).toBe(true)
    expect(written(goal(text), changes, { keepsSentence: true })).toBe(expected)
  })

  it('shows the sentence without half of a bracket', () => {
    expect(sentenceSpanOf(item('春游（地点：西山；负责人：何静）。'))).toEqual({ start: 0, end: 2 })
  })
})

/** Sets fields of an entry in the plan's last block but `back`, and reads the plan again. */
function edited(lines: string[], kind: EntryKind, changes: ChangedWords, back = 0) {
  const { front, blocks } = readSource(lines.join('\n'), testId)
  const read = makeReader()(front, blocks)
  const at = blocks.length - 1 - back
  const entry = entryIn(read, { block: blocks[at]?.id ?? testId(), kind, index: 0 })
  if (entry === null) throw new Error('no such entry')
  const { entry: next, text } = rewriteEntry(entry, changes, read.plan.lang)
  return { text, before: read.plan, plan: readPlan(front, blocks.with(at, next.block)) }
}

describe('in a plan', () => {
  const MEASURES = ['2027年工作计划', '一、主要工作']
  const SCHEDULE = ['2027年工作计划', '一、月度安排', '九月份：']

  it('gives a goal and an item of the same words a budget each', () => {
    const sentence = '5月组织体检，参检率要达到95%。'
    const first = edited([...MEASURES, sentence], 'goal', { budget: '300元' })
    const { plan } = edited([...MEASURES, first.text], 'monthlyItem', { budget: '700元' })
    expect([first.plan.goals[0]?.amount?.value, first.plan.monthly[0]?.amount]).toEqual([300, null])
    expect([plan.goals[0]?.amount?.value, plan.monthly[0]?.amount?.value]).toEqual([300, 700])
  })

  it('gives a goal inside an item a field of its own', () => {
    const { plan } = edited([...SCHEDULE, '1、组织体检，参检率达到95%'], 'goal', { owners: '何静' })
    expect([plan.goals[0]?.owners, plan.monthly[0]?.owners]).toEqual([['何静'], []])
    expect(plan.monthly[0]?.title).toBe('组织体检，参检率达到95%')
  })

  it.each([
    [[...SCHEDULE, '1、教师节慰问'], '教师节慰问'],
    [[...MEASURES, '教师节前组织慰问老教师。'], '教师节前组织慰问老教师（时间：8月）。'],
  ])('keeps an occasion in the title: %j', (lines, expected) => {
    const { text, plan } = edited(lines, 'monthlyItem', { due: '8月' })
    expect([text, plan.monthly[0]?.months]).toEqual([expected, [8]])
  })

  it('replaces a former owner in the sentence that follows', () => {
    const text = 'Recruit 60 members by October (Owner: Bernadette). Bernadette will see to this.'
    expect(edited(['Plan for 2027', 'Our aims', text], 'goal', { owners: 'Hattie' }).text).toBe(
      text.replaceAll('Bernadette', 'Hattie'),
    )
  })

  it('clears the month of a lunar festival', () => {
    const { plan } = edited([...SCHEDULE, '1、重阳节慰问退休教师'], 'monthlyItem', { due: '' })
    expect(plan.monthly[0]?.months).toEqual([])
  })

  it.each(['17 April', 'April'])('moves an item to the date that its sentence has: %s', (due) => {
    const sentence = 'We’ll hold a litter pick on 17 April'
    const { text, plan } = edited(['Plan for 2027', 'Schedule', 'February', `- ${sentence}`], 'monthlyItem', {
      due,
    })
    expect([text, plan.monthly[0]?.months]).toEqual([sentence, [4]])
  })

  it('does not change the deadline that the next paragraph takes from this one', () => {
    const lines = [...MEASURES, '1、9月下旬开展宿舍卫生评比活动，各班都要参加。', '最后评出10个优秀宿舍。']
    const { before, plan } = edited(lines, 'monthlyItem', { due: '11月' }, 1)
    expect(before.goals.at(-1)?.deadline).toEqual({ month: 9, part: 'late' })
    expect([plan.monthly[0]?.months, plan.goals.at(-1)?.deadline]).toEqual([[11], { month: 9, part: 'late' }])
  })
})
