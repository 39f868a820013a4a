/** Two members edit the table apart, in several wordings and layouts. Each case also passes the oracle of harness/rows. */
import { expect, test } from 'vitest'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { testId } from '../../harness/ids.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { linesIn, planOf, tableOf } from '../../harness/operations.ts'
import { type Base, baseOf } from '../../harness/rows/base.ts'
import { judgeMerge, judgeSuggestions } from '../../harness/rows/judge.ts'
import { type Edit, edited, type SetField, startOf, type Version } from '../../harness/rows/member.ts'
import { type Field, TOTAL, viewOf } from '../../harness/rows/view.ts'

/** Words typed at the end of the block that has `after`. */
type Typing = { type: 'typing'; after: string; words: string }
/** Null: no such row. */
type Rows = Record<string, Partial<Record<Field, string>> | null>

type Variant = {
  title: string
  text: string
  /** The edits that reach the server first, and those of the device that returns. */
  theirs: (Edit | Typing)[]
  ours: (Edit | Typing)[]
  /** The rows after the merge, by a word of their titles, and some of its lines. */
  rows: Rows
  lines?: string[]
  /** The rows after Use mine, if there is a conflict. */
  mine?: Rows
  /** Whether ours is also tried as a suggestion that is accepted late. */
  isAlsoSuggested?: boolean
}

const set = (id: string, field: SetField, words: string): Edit => ({
  id,
  type: 'set',
  field,
  words,
  value: field === 'budget' ? words.replace(/\D/gu, '') : words,
})
const addItem = (id: string, near: string, month: number): Edit => ({
  id,
  type: 'add',
  kind: 'monthlyItem',
  words: `举办${id}`,
  near,
  month,
})
const total = (words: string): Edit => ({ id: TOTAL, type: 'total', words, value: words.replace(/\D/gu, '') })

const rename = (id: string, words: string, word: string): Edit => ({ id, type: 'rename', words, word })

const schedule = (...rows: string[]): string => `## 一、月程安排${tableOf('时间|工作安排', ...rows)}`
const LINES = schedule('5月|1、评选先进班组¶2、举办合唱比赛¶3、检查食堂卫生', '9月|1、看望退休教师')
const JOINED = schedule('3月|1.换届选举；2.妇科普查；3.植树活动', '10月|1.登高比赛；2.财务检查')

const COSTS =
  '## 一、经费预算\n全年总预算30000元。\n1、茶点：600元\n2、奖杯：1300元\n3、租车：2100元\n4、摄影：800元\n合计：4800元'
const reorder = (id: string, place: 'before' | 'after', other: string): Edit => ({
  id,
  type: 'reorder',
  place,
  other,
})
const addCost = (id: string, near: string, budget: string): Edit => ({
  id,
  type: 'add',
  kind: 'cost',
  words: id,
  near,
  budget,
})

const ledger = (...rows: string[]): string => `## 一、经费预算${tableOf('序号|项目|金额（元）', ...rows)}`

const remove = (id: string): Edit => ({ id, type: 'delete' })
const drop = (id: string): Edit => ({ id, type: 'drop' })
const count = (id: string): Edit => ({ id, type: 'count' })

const VARIANTS: Variant[] = [
  {
    title: 'two renames of a goal, one of them after its figure was changed',
    text: '## 一、主要工作\n重视青年教师的成长。举行一次青年教师课堂教学板书比赛,提高教学水平。',
    theirs: [rename('板书', '举行一次青年教师课堂教学板书比赛和厨艺赛', '厨艺赛')],
    ours: [
      set('板书', 'target', '3次'),
      rename('板书', '举行3次青年教师课堂教学消防讲座和跳绳赛', '消防讲座'),
    ],
    rows: { 板书: { title: '举行3次青年教师课堂教学板书比赛和厨艺赛', target: '3次' } },
    mine: { 板书: { title: '举行3次青年教师课堂教学消防讲座和跳绳赛', target: '3次' } },
  },
  {
    title: 'one move by both members writes its empty owner once',
    text: 'Plan 2027\n## Schedule\nHold a picnic in May (Owner: Ann Lee). Hold a quiz in May.',
    theirs: [set('quiz', 'budget', '£610'), reorder('quiz', 'before', 'picnic')],
    ours: [reorder('quiz', 'before', 'picnic')],
    rows: { quiz: { owners: '', budget: '610' }, picnic: { owners: 'Ann Lee' } },
  },
  {
    title: 'a counted rate in a task that has moved does not count beside a new budget',
    text: '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。',
    theirs: [count('拔河'), { id: '拔河', type: 'move', month: 12 }],
    ours: [set('拔河', 'budget', '1800元')],
    rows: { 拔河: { time: '12月', budget: '1800' }, '拔河 #2': null },
    isAlsoSuggested: true,
  },
  {
    title: 'a dropped task whose renaming repeats its sum leaves no cost',
    text: '## 一、主要工作\n• 9月组织植树，预算900元\n• 10月举办棋赛，由孙敏负责，预算400元',
    theirs: [drop('棋赛')],
    ours: [rename('棋赛', '举办舞会', '舞会')],
    rows: { 棋赛: { kind: 'dropped' }, '棋赛 #2': null },
    isAlsoSuggested: true,
  },
  {
    title: 'two clauses that both members swap, and one of them labels, keep their commas',
    text: '## 一、主要工作\n一是丰富业余生活,每月放映一场电影,每季度举办一次球赛,让大家都能参加,把好事办好。',
    theirs: [
      set('电影', 'owners', '吴霞'),
      reorder('球赛', 'before', '电影'),
      { id: '球赛', type: 'move', month: 4 },
    ],
    ours: [reorder('电影', 'after', '球赛')],
    rows: { 电影: { title: '每月放映一场电影', owners: '吴霞' }, 球赛: { time: '4月' } },
  },
  {
    title: 'a counted rate that a budget replaced does not return with our month',
    text: '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。',
    theirs: [{ id: '拔河', type: 'move', month: 5 }, set('拔河', 'budget', '1800元')],
    ours: [{ id: '拔河', type: 'move', month: 12 }, count('拔河')],
    rows: { 拔河: { time: '5月', budget: '1800' }, '拔河 #2': null },
    mine: { 拔河: { time: '12月', budget: '1800' }, '拔河 #2': null },
  },
  {
    title: 'a goal that is deleted from before a sum which nobody counts, and given an owner',
    text: '## 一、工作目标\n年底，工会准备对效益较好的20个项目，进行6000元的奖励，并通报表扬。',
    theirs: [set('效益', 'owners', '马超')],
    ours: [remove('效益')],
    rows: { 效益: { kind: 'goal', owners: '马超' } },
    mine: { 效益: null },
  },
  {
    title: 'a renamed and dropped task comes back to its cell dropped',
    text: schedule('5月|1.评选先进班组；2.举办合唱比赛（负责人：马超；预算：500元）；3.检查食堂卫生'),
    theirs: [remove('合唱'), set('班组', 'time', '12月')],
    ours: [rename('合唱', '举办合唱比赛和联欢', '联欢'), drop('合唱')],
    rows: { 合唱: null, 班组: { time: '12月' } },
    mine: { 合唱: { kind: 'dropped' } },
  },
  {
    title: 'a task that was made a cost and deleted returns as its editor’s task',
    text: '## 一、主要工作\n4月组织植树活动（预算：600元）。\n9月看望退休教师。',
    theirs: [{ id: '植树', type: 'makeCost' }, remove('植树')],
    ours: [set('植树', 'owners', '马超')],
    rows: { 植树: null },
    mine: { 植树: { kind: 'monthlyItem', owners: '马超', budget: '600' } },
  },
  {
    title: 'a rate that was counted and deleted stays open in its editor’s task',
    text: '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。\n12月看望退休教师。',
    theirs: [set('拔河', 'owners', '马超')],
    ours: [count('拔河'), remove('拔河')],
    rows: { 拔河: { owners: '马超', counted: 'open' } },
    mine: { 拔河: null },
  },
  {
    title: 'a deletion that took a closing clause along, beside a budget for the task before it',
    text: '## 一、主要工作\n办好各类兴趣小组，督促各小组每月活动一次，每季度举办一次汇演，发挥骨干作用。',
    theirs: [set('汇演', 'time', '10月')],
    ours: [set('督促', 'budget', '750元'), set('汇演', 'owners', '马超'), remove('汇演')],
    rows: { 督促: { budget: '750' }, 汇演: { time: '10月' } },
    mine: { 督促: { budget: '750' }, 汇演: null },
  },
  {
    title: 'two sums for a dismissed cost, and a new cost below it',
    text: COSTS,
    theirs: [set('摄影', 'budget', '950元')],
    ours: [set('摄影', 'budget', '700元'), addCost('音响', '摄影', '250元'), drop('摄影')],
    rows: { 摄影: { kind: 'dismissed', budget: '950' }, 音响: { budget: '250' } },
    mine: { 摄影: { kind: 'dismissed', budget: '700' }, 音响: { budget: '250' } },
  },
  {
    title: 'a deleted task with a labelled budget, and the plan’s first cost below its paragraph',
    text: '## 一、主要工作\n3月组织植树活动（负责人：刘强；预算：1500元），4月举办歌会，5月看望退休教师。',
    theirs: [set('植树', 'owners', '马超')],
    ours: [addCost('音响', '退休教师', '250元'), remove('植树')],
    rows: { 植树: { owners: '马超' }, 音响: { kind: 'cost' } },
    mine: { 植树: null, 音响: { kind: 'cost' } },
  },
  {
    title: 'a deleted cost returns above the total of a table that was reordered',
    text: ledger('1|茶点|600', '2|奖杯|1300', '3|租车|2100', '4|摄影|800', '5|横幅|200', '|合计|5000'),
    theirs: [remove('租车')],
    ours: [reorder('摄影', 'before', '茶点'), set('租车', 'budget', '1900元')],
    rows: { 租车: null, 摄影: { kind: 'cost' } },
    mine: { 租车: { kind: 'cost', budget: '1900' } },
  },
  {
    title: 'a counted sum beside a task keeps its new figure when that task comes back',
    text: '## 一、主要工作\n4月举办羽毛球赛，5月组织踏青。球馆在校外，场地费约合每人15元。',
    theirs: [count('场地'), remove('踏青'), set('场地', 'budget', '900元')],
    ours: [set('踏青', 'owners', '马超')],
    rows: { 场地: { kind: 'cost', budget: '900' }, 踏青: null },
    mine: { 场地: { kind: 'cost', budget: '900' }, 踏青: { owners: '马超' } },
  },
  {
    title: 'two names for a counted sum beside a task',
    text: '## 一、主要工作\n4月举办羽毛球赛。球馆在校外，场地费约合每人15元。',
    theirs: [count('场地'), rename('场地', '球馆在校外，租金费约合每人', '租金')],
    ours: [count('场地'), rename('场地', '球馆在校外，场地和灯光费约合每人', '灯光')],
    rows: { 场地: { name: '租金' } },
    mine: { 场地: { name: '场地+灯光' } },
  },
  {
    title: 'a rate that is counted, and cleared',
    text: '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。',
    theirs: [set('拔河', 'budget', '')],
    ours: [{ id: '拔河', type: 'count' }],
    rows: { 拔河: { kind: 'monthlyItem', budget: '' }, '拔河 #2': null },
  },
  {
    title: 'a rate that is counted, and replaced by a budget',
    text: '## 一、主要工作\n11月举办拔河比赛，每人补贴40元。',
    theirs: [{ id: '拔河', type: 'count' }],
    ours: [set('拔河', 'budget', '1800元')],
    rows: { 拔河: { kind: 'monthlyItem', budget: '1800', counted: 'yes' }, '拔河 #2': null },
    isAlsoSuggested: true,
  },
  {
    title: 'a task that gets another week of its month, and is deleted',
    text: '## 一、主要工作\n5月第二周举办合唱比赛。\n9月看望退休教师。',
    theirs: [set('合唱', 'time', '5月第三周')],
    ours: [{ id: '合唱', type: 'delete' }],
    rows: { 合唱: { time: '5月第三周' } },
    mine: { 合唱: null },
  },
  {
    title: 'a deleted goal’s budget, and a first cost under a heading with the word of its label',
    text: '## 一、工作目标\n1、建成母婴室2间（预算：600元），发展志愿者15名（预算：900元）。\n2、培训班组长60人。\n## 二、工作要求\n认真落实。',
    theirs: [{ id: '志愿者', type: 'delete' }, set('母婴室', 'budget', '850元')],
    ours: [
      { id: '母婴室', type: 'delete' },
      addCost('音响', '班组长', '250元'),
      { id: '志愿者', type: 'delete' },
    ],
    rows: { 母婴室: { budget: '850' }, 志愿者: null, 音响: { kind: 'cost' } },
    mine: { 母婴室: null, 志愿者: null, 音响: { kind: 'cost' } },
  },
  {
    title: 'a paragraph’s last task, deleted and changed, and a first cost below it',
    text: '## 一、主要工作\n4月组织植树活动。8月看望退休教师。',
    theirs: [set('退休教师', 'time', '10月')],
    ours: [addCost('音响', '植树活动', '250元'), { id: '退休教师', type: 'delete' }],
    rows: { 退休教师: { time: '10月' }, 音响: { kind: 'cost' } },
    mine: { 退休教师: null, 音响: { kind: 'cost' } },
  },
  {
    title: 'a dropped task, and two swaps that look like words replaced throughout',
    text: '## Schedule\nRun a stamp club in May (Owner: Ann Lee; Budget: £260). Organise a tombola in May (Owner: Bob Fox; Budget: £230).\nRun a bird count in July (Budget: £280). Organise a disco in July (Owner: Ann Lee; Budget: £20).',
    theirs: [reorder('tombola', 'before', 'stamp'), reorder('bird', 'after', 'disco')],
    ours: [{ id: 'bird', type: 'drop' }],
    rows: { bird: { kind: 'dropped' }, disco: { budget: '20' }, tombola: { budget: '230' } },
  },
  {
    title: 'a task that is dated and dropped, and only confirmed by the other member',
    text: '## 一、主要工作\n3月组织植树活动，由马超负责。4月举办歌会。',
    theirs: [set('植树活动', 'status', '')],
    ours: [set('植树活动', 'time', '11月8日'), { id: '植树活动', type: 'drop' }],
    rows: { 植树活动: { kind: 'dropped' } },
  },
  {
    title: 'one new month for two tasks, of which one is deleted',
    text: '## Schedule\nHold a disco in May (Owner: Ann). Visit the mill in May (Owner: Bob). Paint the hut in May.',
    theirs: [{ id: 'mill', type: 'delete' }],
    ours: [set('disco', 'time', 'October'), { id: 'mill', type: 'move', month: 10 }],
    rows: { disco: { time: 'October' }, mill: null, hut: { time: 'May' } },
    mine: { disco: { time: 'October' }, mill: { time: 'October', owners: 'Bob' }, hut: { time: 'May' } },
  },
  {
    title: 'a deleted task, and its move below another merged cell',
    text: `## 一、月程安排${tableOf('序号|月份|工作内容|负责人', '1|3月|开展换届选举|马超', '2|^|组织妇科普查|林娟', '3|4月|组织植树活动|', '4|^|开展财务检查|', '5|9月|举办登高比赛|')}`,
    theirs: [{ id: '妇科普查', type: 'delete' }],
    ours: [{ id: '妇科普查', type: 'move', month: 4 }],
    rows: { 妇科普查: null },
    mine: { 妇科普查: { time: '4月' } },
  },
  {
    title: 'a deleted line, and its month set and then cleared',
    text: '## 一、主要工作\n1、3月举办合唱比赛（预算：500元）\n2、3月检查食堂卫生\n3、8月看望退休教师',
    theirs: [set('合唱比赛', 'time', '11月8日'), set('合唱比赛', 'time', '')],
    ours: [{ id: '合唱比赛', type: 'delete' }],
    rows: { 合唱比赛: { time: '', budget: '500' } },
    mine: { 合唱比赛: null },
  },
  {
    title: 'two goals of a paragraph: one made a cost, and one dropped',
    text: '## 一、工作目标\n建成母婴室2间。培训班组长60人。发展志愿者15名（预算：900元）。',
    theirs: [set('志愿者', 'budget', '400元'), { id: '志愿者', type: 'makeCost' }],
    ours: [{ id: '班组长', type: 'drop' }],
    rows: { 志愿者: { kind: 'cost', budget: '400' }, 班组长: { kind: 'dropped' } },
  },
  {
    title: 'a left-out sum, and another goal’s with the same label',
    text: '## 一、工作目标\n建成母婴室2间（负责人：马超）。培训班组长60人（预算：1500元）。发展志愿者15名（预算：900元）。',
    theirs: [reorder('志愿者', 'before', '班组长')],
    ours: [set('志愿者', 'budget', '120元'), { id: '志愿者', type: 'drop' }],
    rows: { 班组长: { budget: '1500', counted: 'yes' }, 志愿者: { kind: 'dropped' } },
  },
  {
    title: 'a 小计 with a left-out row, whose sum the rows below it also have',
    text: ledger(
      '1|茶点|600',
      '2|奖杯|400',
      '|小计|1000',
      '3|租车|700',
      '4|摄影|300',
      '|小计|1000',
      '|合计|2000',
    ),
    theirs: [{ id: '茶点', type: 'drop' }],
    ours: [addCost('音响', '摄影', '250元')],
    rows: { 茶点: { kind: 'dismissed' }, 音响: { budget: '250' } },
    lines: ['|小计|1000', '|小计|1250', '|合计|2250'],
  },
  {
    title: 'a new cost that is left out, and a changed one',
    text: ledger('1|茶点|600', '2|奖杯|400', '|合计|1000'),
    theirs: [set('茶点', 'budget', '650元')],
    ours: [addCost('音响', '奖杯', '250元'), { id: '音响', type: 'drop' }],
    rows: { 茶点: { budget: '650' }, 音响: { kind: 'dismissed' } },
    lines: ['|合计|1300'],
  },
  {
    title: 'all numbered costs deleted, and a new one',
    text: ledger('1|茶点|600', '2|奖杯|400', '|合计|1000'),
    theirs: [
      { id: '茶点', type: 'delete' },
      { id: '奖杯', type: 'delete' },
    ],
    ours: [addCost('音响', '奖杯', '250元')],
    rows: { 茶点: null, 奖杯: null, 音响: { budget: '250' } },
    lines: ['1|音响|250'],
  },
  {
    title: 'a dropped task, and a new name that repeats its budget in a label',
    text: '## 一、主要工作\n• 4月召开茶话会，由马超负责，预算1200元\n• 4月开展安全宣传，由林娟负责\n## 二、经费预算\n1、茶点：600元\n2、奖杯：1300元\n合计：1900元',
    theirs: [{ id: '茶话会', type: 'drop' }],
    ours: [rename('茶话会', '召开围棋赛，由马超负责', '围棋赛')],
    rows: { 茶话会: { kind: 'dropped' } },
  },
  {
    title: 'each member deletes one of two goals that share an owner',
    text: '## 一、工作目标\n建成母婴室2间，培训班组长60人（负责人：马超）。\n发展志愿者15名。',
    theirs: [{ id: '母婴室', type: 'delete' }],
    ours: [{ id: '班组长', type: 'delete' }],
    rows: { 母婴室: null, 班组长: null, 志愿者: { owners: '' } },
  },
  {
    title: 'a new last word that shares a character with the old one, and words behind that',
    text: '## 一、主要工作\n每季度组织一次理论学习班，交流心得。',
    theirs: [rename('理论', '每季度组织一次理论学习班和参观', '参观')],
    ours: [rename('理论', '每季度组织一次理论研习', '研习')],
    rows: { 理论: { name: '理论+参观' } },
    mine: { 理论: { name: '理论+研习' } },
  },
  {
    title: 'a task that became a cost, and its move behind another task',
    text: '## 一、主要工作\n6月检查食堂卫生（负责人：林娟；预算：900元），6月看望退休教师。',
    theirs: [{ id: '食堂卫生', type: 'makeCost' }],
    ours: [reorder('食堂卫生', 'after', '退休教师')],
    rows: { 食堂卫生: { kind: 'cost', name: '食堂卫生', budget: '900' }, 退休教师: { budget: '' } },
  },
  {
    title: 'a deleted line, its new name, and a new line below it',
    text: '## Schedule\nMay\n• Visit the mill\n• Hold a jumble sale\nJuly\n• Paint the hut',
    theirs: [{ id: 'jumble', type: 'delete' }],
    ours: [
      { id: 'disco', type: 'add', kind: 'monthlyItem', words: 'Hold a disco', near: 'jumble', month: 5 },
      rename('jumble', 'Hold a tombola night', 'tombola'),
    ],
    rows: { jumble: null, disco: { time: 'May' } },
    mine: { jumble: { name: 'tombola' }, disco: { time: 'May' } },
  },
  {
    title: 'a deleted task’s budget behind a clause of its sentence, and its neighbour’s new name',
    text: '## 一、主要工作\n每周公布卫生检查情况。每月召开一次班组长例会，通报各组进度，交流好的做法。',
    theirs: [set('班组长', 'budget', '650元')],
    ours: [rename('卫生', '每周公布卫生和考勤情况', '考勤'), { id: '班组长', type: 'delete' }],
    rows: { 卫生: { name: '卫生+考勤', budget: '' }, 班组长: { budget: '650' } },
    mine: { 卫生: { name: '卫生+考勤', budget: '' }, 班组长: null },
  },
  {
    title: 'a deleted task of a cell, and its move to a month that has no row',
    text: schedule(
      '3月|1.换届选举（负责人：马超）；2.妇科普查（负责人：林娟）',
      '5月|1.植树活动',
      '6月|1.财务检查',
    ),
    theirs: [{ id: '妇科普查', type: 'delete' }],
    ours: [{ id: '妇科普查', type: 'move', month: 11 }],
    rows: { 妇科普查: null },
    mine: { 妇科普查: { time: '11月', owners: '林娟' } },
  },
  {
    title: 'a whole new sentence, and edits at both ends of the old one',
    text: '## 一、月程安排\n六月份：\n继续办好职工夜校，邀请退休教师授课，帮助青年职工提高业务水平。',
    theirs: [rename('夜校', '继续办好职工夜校，邀请骨干教师授课，帮助青年职工提高业务水平和学历', '学历')],
    ours: [rename('夜校', '举办歌会', '歌会')],
    rows: { 夜校: { name: '夜校+学历' } },
    mine: { 夜校: { title: '举办歌会' } },
  },
  {
    title: 'each member deletes one of two sentences, and one adds a month',
    text: '## Schedule\nHost a book fair in October. Hold a tombola in October (Budget: £250).',
    theirs: [{ id: 'tombola', type: 'delete' }],
    ours: [
      { id: 'disco', type: 'add', kind: 'monthlyItem', words: 'Hold a disco', near: 'book', month: 3 },
      { id: 'book', type: 'delete' },
    ],
    rows: { book: null, tombola: null, disco: { time: 'March' } },
  },
  {
    title: 'a task that became a cost, and its month, in front of another task',
    text: '## 一、主要工作\n办好兴趣小组，要求各小组每月一次小比赛，一个季度一次大联欢，切实发挥小组的作用。',
    theirs: [set('小比赛', 'budget', '700元'), { id: '小比赛', type: 'makeCost' }],
    ours: [set('小比赛', 'time', '11月')],
    rows: { 小比赛: { kind: 'cost', name: '小比赛', budget: '700' }, 大联欢: { budget: '' } },
  },
  {
    title: 'two moves in one list of costs',
    text: COSTS,
    theirs: [reorder('租车', 'before', '奖杯')],
    ours: [reorder('茶点', 'after', '租车')],
    rows: { 茶点: { budget: '600' }, 奖杯: { budget: '1300' }, 租车: { budget: '2100' } },
    lines: ['1、租车：2100元', '2、奖杯：1300元', '3、茶点：600元', '合计：4800元'],
  },
  {
    title: 'a table’s last cost dropped, and the others deleted',
    text: `## 一、经费预算${tableOf('项目|金额（元）', '茶点|600', '奖杯|1300', '小计|1900', '租车|2100', '小计|2100', '合计|4000')}`,
    theirs: [{ id: '奖杯', type: 'drop' }],
    ours: [
      { id: '茶点', type: 'delete' },
      { id: '租车', type: 'delete' },
    ],
    rows: { 茶点: null, 租车: null, 奖杯: { kind: 'dismissed' }, 'cost “小计”': null },
  },
  {
    title: 'a dropped task’s sum, and a new budget for the task before it',
    text: '## 一、主要工作\n4月组织植树活动，8月看望退休教师。',
    theirs: [set('植树活动', 'budget', '2300元')],
    ours: [set('退休教师', 'budget', '450元'), { id: '退休教师', type: 'drop' }],
    rows: { 植树活动: { budget: '2300', counted: 'yes' }, 退休教师: { kind: 'dropped' } },
  },
  {
    title: 'an item made a cost, and its new name',
    text: '## 一、主要工作\n4月组织植树活动，由马超负责，预算1200元\n8月看望退休教师',
    theirs: [rename('植树活动', '组织登高比赛', '登高比赛')],
    ours: [{ id: '植树活动', type: 'makeCost' }],
    rows: { 植树活动: { kind: 'cost', budget: '1200', name: '登高比赛' } },
  },
  {
    title: 'a new name that keeps the owner’s clause, and another owner and month',
    text: '## 一、主要工作\n4月组织植树活动，由马超负责，预算1200元\n8月看望退休教师',
    theirs: [rename('植树活动', '组织登高比赛，由马超负责', '登高比赛')],
    ours: [set('植树活动', 'time', '3月'), set('植树活动', 'owners', '林娟')],
    rows: { 植树活动: { name: '登高比赛', time: '3月', owners: '林娟', budget: '1200' } },
  },
  {
    title: 'a first cost, and a total budget with a first schedule below it',
    text: '## 一、工作目标\n建成母婴室2间。\n培训班组长60人。',
    theirs: [addCost('音响', '母婴室', '400元')],
    ours: [total('26000元'), addItem('义卖', '母婴室', 6)],
    rows: { 音响: { kind: 'cost', budget: '400' }, 义卖: { time: '6月' }, [TOTAL]: { budget: '26000' } },
    isAlsoSuggested: true,
  },
  {
    title: 'two names for an item whose neighbour moves away',
    text: '## 一、月程安排\n十月份：\n1、举办书画展览\n2、检查食堂卫生',
    theirs: [rename('书画展览', '举办棋类比赛', '棋类比赛')],
    ours: [{ id: '食堂卫生', type: 'move', month: 6 }, rename('书画展览', '举办书画展览和义卖', '义卖')],
    rows: { 书画展览: { name: '棋类比赛' }, 食堂卫生: { time: '6月' } },
    mine: { 书画展览: { name: '书画展览+义卖' } },
  },
  {
    title: 'a deleted last task, and its budget',
    text: '## 一、主要工作\n3月召开职代会；5月举办合唱比赛；9月看望退休教师。',
    theirs: [{ id: '退休教师', type: 'delete' }],
    ours: [set('退休教师', 'budget', '650元')],
    rows: { 合唱比赛: { budget: '' }, 退休教师: null },
    mine: { 合唱比赛: { budget: '' }, 退休教师: { budget: '650' } },
    isAlsoSuggested: true,
  },
  {
    title: 'a goal’s budget, and its deletion from a numbered sentence',
    text: '## 一、工作目标\n1、建成母婴室2间，培训班组长60人。\n2、办好食堂。',
    theirs: [set('班组长', 'budget', '4200元')],
    ours: [{ id: '班组长', type: 'delete' }],
    rows: { 母婴室: { budget: '' }, 班组长: { budget: '4200' } },
    mine: { 母婴室: { budget: '' }, 班组长: null },
    isAlsoSuggested: true,
  },
  {
    title: 'a cell’s last line moved to the top, and its budget',
    text: LINES,
    theirs: [{ id: '食堂卫生', type: 'reorder', place: 'before', other: '先进班组' }],
    ours: [set('食堂卫生', 'budget', '320元')],
    rows: { 食堂卫生: { budget: '320' }, 先进班组: { budget: '' }, 合唱比赛: { budget: '' } },
  },
  {
    title: 'an owner in a joined cell, and that task moved down',
    text: JOINED,
    theirs: [set('换届选举', 'owners', '马超')],
    ours: [{ id: '换届选举', type: 'reorder', place: 'after', other: '妇科普查' }],
    rows: { 换届选举: { owners: '马超' }, 妇科普查: { owners: '' } },
  },
  {
    title: 'the budget and the owner of one line of a cell',
    text: LINES,
    theirs: [set('合唱比赛', 'budget', '2600元')],
    ours: [set('合唱比赛', 'owners', '林娟')],
    rows: { 合唱比赛: { budget: '2600', owners: '林娟' } },
  },
  {
    title: 'the month and the owner of one task of a joined cell',
    text: JOINED,
    theirs: [set('妇科普查', 'time', '10月')],
    ours: [set('妇科普查', 'owners', '林娟')],
    rows: { 妇科普查: { time: '10月', owners: '林娟' }, 换届选举: { owners: '' }, 植树活动: { owners: '' } },
  },
  {
    title: 'a cell’s line moved to a month that has a row, and to one that has none',
    text: LINES,
    theirs: [{ id: '合唱比赛', type: 'move', month: 9 }],
    ours: [{ id: '合唱比赛', type: 'move', month: 12 }],
    rows: { 合唱比赛: { time: '9月' } },
    mine: { 合唱比赛: { time: '12月' } },
  },
  {
    title: 'a task of a joined cell given two months',
    text: JOINED,
    theirs: [set('财务检查', 'time', '6月')],
    ours: [set('财务检查', 'time', '3月')],
    rows: { 财务检查: { time: '6月' } },
    mine: { 财务检查: { time: '3月' } },
  },
  {
    title: 'two new tasks in a joined cell',
    text: JOINED,
    theirs: [addItem('风筝节', '植树活动', 3)],
    ours: [addItem('理财讲座', '植树活动', 3)],
    rows: { 风筝节: { time: '3月' }, 理财讲座: { time: '3月' } },
  },
  {
    title: 'three new tasks in a cell whose numbers end with 、',
    text: schedule('8月|1、送清凉；2、金秋助学'),
    theirs: [addItem('游泳比赛', '送清凉', 8), addItem('纳凉晚会', '送清凉', 8)],
    ours: [addItem('安全考试', '送清凉', 8)],
    rows: { 游泳比赛: { time: '8月' }, 纳凉晚会: { time: '8月' }, 安全考试: { time: '8月' } },
  },
  {
    title: 'new rows in two months of a numbered table',
    text: `## 一、月程安排${tableOf('序号|时间|活动|责任人', '1|2月|新春团拜|马超', '2|6月|安全检查|林娟', '3|11月|冬季长跑|')}`,
    theirs: [addItem('风筝节', '团拜', 4)],
    ours: [addItem('理财讲座', '团拜', 8)],
    rows: { 风筝节: { time: '4月' }, 理财讲座: { time: '8月' } },
    lines: ['2|4月|举办风筝节|', '3|6月|安全检查|林娟', '4|8月|举办理财讲座|', '5|11月|冬季长跑|'],
  },
  {
    title: 'two new costs in a numbered table',
    text: `## 一、经费预算${tableOf('序号|支出项目|金额（元）', '1|图书|800', '2|球拍|450', '|合计|1250')}`,
    theirs: [{ id: '药箱', type: 'add', kind: 'cost', words: '药箱', budget: '120元', near: '图书' }],
    ours: [{ id: '雨伞', type: 'add', kind: 'cost', words: '雨伞', budget: '300元', near: '图书' }],
    rows: { 药箱: { budget: '120' }, 雨伞: { budget: '300' } },
    lines: ['|合计|1670'],
  },
  {
    title: 'another month, and a day in the old one',
    text: '## 一、月程安排\n九月份：\n1、看望退休教师\n2、举办合唱比赛\n十一月份：\n1、冬季长跑',
    theirs: [set('合唱比赛', 'time', '11月')],
    ours: [set('合唱比赛', 'time', '9月28日')],
    rows: { 合唱比赛: { time: '11月' } },
    mine: { 合唱比赛: { time: '9月28日' } },
  },
  {
    title: 'a day, and another month, in English',
    text: '## Schedule\n### March\n• Hold a quiz\n• Run a book swap\n### October\n• Hold a raffle',
    theirs: [set('quiz', 'time', '12 March')],
    ours: [{ id: 'quiz', type: 'move', month: 10 }],
    rows: { quiz: { time: '12 March' } },
    mine: { quiz: { time: 'October' } },
  },
  {
    title: 'two costs under different subtotals',
    text: `## 一、经费预算${tableOf('项目|金额（元）', '图书|800', '球拍|450', '小计|1250', '药箱|120', '雨伞|300', '小计|420', '合计|1670')}`,
    theirs: [set('球拍', 'budget', '500元')],
    ours: [set('雨伞', 'budget', '390元')],
    rows: { 球拍: { budget: '500' }, 雨伞: { budget: '390' } },
    lines: ['小计|1300', '小计|510', '合计|1810'],
    isAlsoSuggested: true,
  },
  {
    title: 'two costs that rise by the same sum, in English',
    text: '## Budget\n• Prizes: £120\n• Coach: £340\n• Drinks: £75\n• Total: £535',
    theirs: [set('Prizes', 'budget', '£170')],
    ours: [set('Coach', 'budget', '£390')],
    rows: { Prizes: { budget: '170' }, Coach: { budget: '390' } },
    lines: ['Total: £635'],
    isAlsoSuggested: true,
  },
  {
    title: 'two first total budgets below a table',
    text: LINES,
    theirs: [total('18000元')],
    ours: [total('25000元')],
    rows: { [TOTAL]: { budget: '18000' } },
    mine: { [TOTAL]: { budget: '25000' } },
  },
  {
    title: 'two first total budgets, in English',
    text: '## Schedule\n### March\n• Hold a quiz\n## Review\nThe committee meets each term.',
    theirs: [total('£900')],
    ours: [total('£750')],
    rows: { [TOTAL]: { budget: '900' } },
    mine: { [TOTAL]: { budget: '750' } },
  },
  {
    title: 'a goal that no longer counts, and its new target',
    text: '## 一、工作目标\n建成母婴室2间；培训班组长60人。',
    theirs: [{ id: '班组长', type: 'drop' }],
    ours: [set('班组长', 'target', '80人')],
    rows: { 班组长: { kind: 'dropped' }, 母婴室: { kind: 'goal' } },
    lines: ['建成母婴室2间；培训班组长80人。'],
  },
  {
    title: 'an item’s new budget, and that item made a cost',
    text: '## 一、主要工作\n1、5月订购图书，预算800元。\n2、9月看望退休教师。',
    theirs: [set('图书', 'budget', '950元')],
    ours: [{ id: '图书', type: 'makeCost' }],
    rows: { 图书: { kind: 'cost', budget: '950' }, 退休教师: { kind: 'monthlyItem' } },
  },
  {
    title: 'a sum that is counted, and words added to its sentence',
    text: '## 一、其他事项\n申请行政拨款6000元',
    theirs: [{ id: '拨款', type: 'count' }],
    ours: [{ type: 'typing', after: '拨款', words: '，年内到位。' }],
    rows: { 拨款: { kind: 'cost', budget: '6000' } },
    lines: ['申请行政拨款6000元，年内到位。'],
  },
  {
    title: 'a grant that is dismissed, and counted',
    text: '## 一、其他事项\n申请行政拨款6000元。',
    theirs: [{ id: '拨款', type: 'dismiss' }],
    ours: [{ id: '拨款', type: 'count' }],
    rows: { 拨款: { kind: 'dismissed' } },
    mine: { 拨款: { kind: 'cost', budget: '6000' } },
  },
  {
    title: 'a balance among costs that is counted, and dismissed',
    text: '## 一、经费预算\n1、图书：800元\n2、球拍：450元\n去年结转2300元。',
    theirs: [{ id: '结转', type: 'count' }],
    ours: [{ id: '结转', type: 'dismiss' }],
    rows: { 结转: { kind: 'cost', budget: '2300' } },
    mine: { 结转: { kind: 'dismissed' }, 图书: { budget: '800' } },
  },
  {
    title: 'each keeps another of two owners in a sentence',
    text: '## 一、主要工作\n5月举办合唱比赛，由马超和林娟负责。',
    theirs: [set('合唱比赛', 'owners', '林娟')],
    ours: [set('合唱比赛', 'owners', '马超')],
    rows: { 合唱比赛: { owners: '林娟' } },
    mine: { 合唱比赛: { owners: '马超' } },
  },
  {
    title: 'each removes another of three owners in a cell',
    text: `## 一、月程安排${tableOf('时间|活动|责任人', '6月|安全检查|马超、林娟、高峰', '11月|冬季长跑|')}`,
    theirs: [set('安全检查', 'owners', '马超、林娟')],
    ours: [set('安全检查', 'owners', '林娟、高峰')],
    rows: { 安全检查: { owners: '马超、林娟' } },
    mine: { 安全检查: { owners: '林娟、高峰' } },
  },
  {
    title: 'a goal’s budget, and a second goal typed behind it',
    text: '## 一、工作目标\n关心女职工，年内建成母婴室2间。',
    theirs: [set('母婴室', 'budget', '7000元')],
    ours: [{ type: 'typing', after: '母婴室', words: '培训班组长60人。' }],
    rows: { 母婴室: { budget: '7000' }, 班组长: { budget: '' } },
  },
  {
    title: 'a goal typed behind one without a full stop, and the first one’s budget',
    text: '## 一、工作目标\n1、培训班组长60人\n2、建成母婴室2间',
    theirs: [{ type: 'typing', after: '班组长', words: '。发放图书300册。' }],
    ours: [set('班组长', 'budget', '4200元')],
    rows: { 班组长: { budget: '4200' }, 图书: { budget: '' } },
  },
  {
    title: 'a task with another name in another month’s cell, and its budget',
    text: JOINED,
    theirs: [rename('妇科普查', '观看电影', '电影'), { id: '妇科普查', type: 'move', month: 10 }],
    ours: [set('妇科普查', 'budget', '480元')],
    rows: { 妇科普查: { title: '观看电影', time: '10月', budget: '480' } },
  },
  {
    title: 'such a task, and its deletion',
    text: LINES,
    theirs: [{ id: '合唱比赛', type: 'delete' }],
    ours: [{ id: '合唱比赛', type: 'move', month: 9 }, rename('合唱比赛', '观看电影', '电影')],
    rows: { 合唱比赛: null },
    mine: { 合唱比赛: { title: '观看电影', time: '9月' } },
  },
  {
    title: 'a task that both deleted, and a new one in its place',
    text: JOINED,
    theirs: [{ id: '植树活动', type: 'delete' }],
    ours: [{ id: '植树活动', type: 'delete' }, addItem('书画展', '妇科普查', 3)],
    rows: { 植树活动: null, 书画展: { time: '3月' } },
  },
  {
    title: 'a renamed task in the line of a deleted one, and the deleted one’s owner',
    text: LINES,
    theirs: [set('先进班组', 'owners', '马兰')],
    ours: [rename('合唱比赛', '观看电影', '电影'), { id: '先进班组', type: 'delete' }],
    rows: { 先进班组: { owners: '马兰' }, 合唱比赛: { title: '观看电影', owners: '' } },
    mine: { 先进班组: null, 合唱比赛: { title: '观看电影', owners: '' } },
  },
  {
    title: 'a task that moved past two others, and an owner between them',
    text: LINES,
    theirs: [set('合唱比赛', 'owners', '马兰')],
    ours: [{ id: '食堂卫生', type: 'reorder', place: 'before', other: '先进班组' }],
    rows: { 合唱比赛: { owners: '马兰' }, 食堂卫生: { owners: '' } },
    lines: ['5月|1、检查食堂卫生\n2、评选先进班组\n3、举办合唱比赛（负责人：马兰）'],
  },
  {
    title: 'a deleted cost, and two that changed places',
    text: `## 一、经费预算${tableOf('序号|项目|金额（元）', '1|图书|800', '2|球拍|450', '3|茶叶|120', '|合计|1370')}`,
    theirs: [{ id: '图书', type: 'delete' }],
    ours: [{ id: '球拍', type: 'reorder', place: 'after', other: '茶叶' }],
    rows: { 图书: null, 球拍: { budget: '450' } },
    lines: ['1|茶叶|120', '2|球拍|450', '|合计|570'],
  },
  {
    title: 'the only cost above a 小计, deleted and changed',
    text: `## 一、经费预算${tableOf('序号|项目|金额（元）', '1|图书|800', '2|茶叶|120', '|小计|920', '3|球拍|450', '|小计|450', '|合计|1370')}`,
    theirs: [{ id: '球拍', type: 'delete' }],
    ours: [set('球拍', 'budget', '610元')],
    rows: { 球拍: null },
    lines: ['|小计|0元', '|合计|920'],
    mine: { 球拍: { budget: '610' } },
  },
  {
    title: 'each member deletes one of a paragraph’s two goals',
    text: '## 一、工作目标\n建成母婴室2间；培训班组长60人。\n发展志愿者15名。',
    theirs: [{ id: '母婴室', type: 'delete' }],
    ours: [{ id: '班组长', type: 'delete' }],
    rows: { 母婴室: null, 班组长: null, 志愿者: { target: '15名' } },
  },
  {
    title: 'a name that one member replaced, and the other made longer',
    text: `## Schedule${tableOf('No.|Month|Task|Owner', '1|May|Hold a jumble sale|', '2|July|Visit the mill|')}`,
    theirs: [rename('jumble', 'Hold a disco', 'disco')],
    ours: [rename('jumble', 'Hold a jumble sale and tombola', 'tombola')],
    rows: { jumble: { title: 'Hold a disco' } },
    mine: { jumble: { title: 'Hold a jumble sale and tombola' } },
  },
]

function typed(base: Base, before: Version, { after, words }: Typing): Version {
  const doc = fork(before.doc.clientID, before.doc)
  const steps = before.text.blocks
    .filter(({ text }) => text.includes(after))
    .map(({ id, text: { length } }) => ({
      type: 'edit' as const,
      block: id,
      from: length,
      to: length,
      text: words,
    }))
  applyToDoc(doc, { steps, decisions: {} }, testId)
  const text = base.read(doc)
  return { ...before, doc, text, view: viewOf(text, before.names) }
}

function versionOf(base: Base, client: number, edits: Variant['ours'], isWordsOnly = false): Version {
  return edits.reduce(
    (before: Version, edit) => {
      const next =
        edit.type === 'typing' ? typed(base, before, edit) : edited(base, before, edit, isWordsOnly)
      if (typeof next === 'string') throw new Error(`${JSON.stringify(edit)} is ${next}`)
      return next
    },
    startOf(base, client),
  )
}

/** The rows are known by the words that the variant calls them. */
function baseFor({ text, rows, mine, theirs, ours }: Variant): Base {
  const edits = [...theirs, ...ours]
  const added = new Set(edits.flatMap((edit) => (edit.type === 'add' ? edit.id : [])))
  const others = edits.flatMap((edit) => ('other' in edit ? edit.other : 'near' in edit ? edit.near : []))
  const names = [...new Set([...Object.keys({ ...rows, ...mine }), ...others])]
    .filter((word) => word !== TOTAL && !added.has(word))
    .map((word) => ({ id: word, word }))
  const base = baseOf(planOf(text))
  return { ...base, names, view: viewOf(base.text, names) }
}

const rowsIn = ({ view }: Version, wanted: Rows): Rows =>
  Object.fromEntries(Object.keys(wanted).map((id) => [id, view.get(id)?.values ?? null]))

function expectRows(version: Version, { rows, lines = [] }: Pick<Variant, 'rows' | 'lines'>): void {
  const story = linesIn(version.text).join('\n')
  expect(rowsIn(version, rows), story).toMatchObject(rows)
  expect(linesIn(version.text)).toEqual(expect.arrayContaining(lines))
}

test.for(VARIANTS)('$title', (variant) => {
  const base = baseFor(variant)
  const [theirs, ours] = [versionOf(base, 2, variant.theirs), versionOf(base, 3, variant.ours)]
  const { result, questions, mine = result, faults } = judgeMerge(base, ours, theirs)
  expectRows(result, variant)
  expect(questions).toHaveLength(variant.mine ? 1 : 0)
  if (variant.mine) expectRows(mine, { rows: variant.mine })
  expect(faults).toEqual([])
})

test.for(VARIANTS.filter(({ isAlsoSuggested }) => isAlsoSuggested))('accepted late: $title', (variant) => {
  const base = baseFor(variant)
  const [theirs, draft] = [versionOf(base, 2, variant.theirs), versionOf(base, 3, variant.ours, true)]
  const { result, questions, faults } = judgeSuggestions(base, draft, theirs)
  expectRows(result, variant)
  expect(questions.length > 0).toBe(variant.mine !== undefined)
  expect(faults).toEqual([])
})

/** The writer cannot replay these edits exactly, or the words ask although the rows agree. */
const ASKED: (Omit<Variant, 'rows'> & { names: string[] })[] = [
  {
    title: 'two times for a task whose day makes its title longer, and a frequency',
    text: '## 一、主要工作\n• 9月举办合唱比赛，由马超负责，预算700元',
    theirs: [set('合唱', 'time', '11月10日'), set('合唱', 'frequency', '每两周一次')],
    ours: [{ id: '合唱', type: 'move', month: 3 }],
    names: ['合唱'],
  },
  {
    title: 'a goal moves to the start of its sentence while its neighbour’s deletion is a conflict',
    text: '## 一、工作目标\n征集合理化建议17条。\n建成母婴室2间，发展志愿者15名（预算：900元），举办讲座6期。',
    theirs: [set('志愿者', 'budget', '1200元')],
    ours: [remove('志愿者'), reorder('讲座', 'before', '母婴室')],
    names: ['志愿者', '讲座'],
  },
  {
    title: 'a new name, and a date that a label then replaced',
    text: '## Schedule\nHold a disco in May. Visit the mill in May.',
    theirs: [rename('disco', 'Hold a tombola', 'tombola')],
    ours: [set('disco', 'time', '11 October'), { id: 'disco', type: 'move', month: 10 }],
    names: ['disco'],
  },
  {
    title: 'a cost’s new name, which must not repeat its sum, and two times',
    text: '## 一、主要工作\n• 3月开展安全宣传\n• 9月举办合唱比赛，由马超负责，预算700元',
    theirs: [set('合唱比赛', 'time', '')],
    ours: [
      { id: '合唱比赛', type: 'move', month: 6 },
      { id: '合唱比赛', type: 'makeCost' },
      rename('合唱比赛', '6月举办合唱比赛和联欢，由马超负责', '联欢'),
    ],
    names: ['合唱比赛'],
  },
  {
    title: 'a deleted line, its new name, and a new line that is like the old one',
    text: '## 一、月程安排\n5月：\n看望退休教师\n6月：\n举办青年歌会\n7月：\n检查食堂卫生',
    theirs: [{ id: '青年', type: 'delete' }],
    ours: [rename('青年', '举办夏日游园活动', '游园'), addItem('老年歌会', '青年', 6)],
    names: ['青年', '老年歌会'],
  },
  {
    title: 'a numbered cost that both deleted, and a new one of each',
    text: COSTS,
    theirs: [{ id: '茶点', type: 'delete' }, addCost('音响', '摄影', '400元')],
    ours: [addCost('鲜花', '摄影', '150元'), { id: '茶点', type: 'delete' }],
    names: ['茶点', '摄影', '音响', '鲜花'],
  },
]

test.for(ASKED)('one card shows all that a choice loses: $title', ({ names, ...variant }) => {
  const base = baseFor({ ...variant, rows: Object.fromEntries(names.map((name) => [name, {}])) })
  const [theirs, ours] = [versionOf(base, 2, variant.theirs), versionOf(base, 3, variant.ours)]
  const { questions, faults } = judgeMerge(base, ours, theirs)
  expect(questions.filter((one) => !one.startsWith('card'))).toHaveLength(1)
  expect(faults.filter(({ kind, isHidden }) => isHidden || !['lossy', 'needless'].includes(kind))).toEqual([])
})
