/** The words of generated plans and operations. No name contains another, so a name identifies its row. */
export type Words = {
  /** A verb and a name. */
  tasks: readonly (readonly [string, string])[]
  /** For renamed and new rows. */
  newNames: readonly string[]
  costs: readonly string[]
  owners: readonly string[]
  frequencies: readonly string[]
  /** Words that give no row and no field. */
  remarks: readonly string[]
  pending: string
  task: (name: string) => string
  goal: (name: string, count: number) => string
  money: (value: number) => string
  month: (month: number) => string
  day: (month: number, day: number) => string
  both: (first: string, second: string) => string
  and: (first: string, second: string) => string
}

const tasksOf = (list: string): [string, string][] =>
  list.split(',').map((task) => [task.slice(0, task.indexOf('|')), task.slice(task.indexOf('|') + 1)])

export const ZH: Words = {
  tasks: tasksOf(
    '组织|健步走,开展|高温慰问,举办|书法展,召开|座谈会,组织|职工体检,开展|技能比武,举办|读书会,整理|会员档案,' +
      '走访|困难家庭,举办|摄影赛,组织|观影,开展|普法宣传,举办|拔河赛,组织|义务植树,开展|心理辅导,举办|插花课',
  ),
  newNames: (
    '羽毛球赛,歌咏会,急救演练,厨艺赛,亲子游,象棋赛,消防讲座,茶艺课,朗诵会,跳绳赛,义诊,征文,' +
    '瑜伽班,游园会,剪纸课,灯谜会,登山,骑行,陶艺课,合唱排练,篮球赛,联谊会,烘焙课,太极班'
  ).split(','),
  costs: ['奖品', '场地', '饮用水', '横幅', '保险', '车费', '证书', '服装'],
  owners: ['王芳', '刘强', '李红', '陈静', '赵磊', '孙敏', '周涛', '吴霞', '郑军', '何丽'],
  frequencies: ['每周一次', '每月一次', '每两周一次'],
  remarks: ['详见附件', '以通知为准', '情况属实', '特此说明', '仅供参考', '口径不变'],
  pending: '待定',
  task: (name) => `举办${name}`,
  goal: (name, count) => `${name}参加人数达到${count}人`,
  money: (value) => `${value}元`,
  month: (month) => `${month}月`,
  day: (month, day) => `${month}月${day}日`,
  both: (first, second) => `${first}、${second}`,
  and: (first, second) => `${first}和${second}`,
}

const MONTHS = 'January February March April May June July August September October November December'
const monthName = (month: number): string => MONTHS.split(' ')[month - 1] ?? ''

export const EN: Words = {
  tasks: tasksOf(
    'Hold a |quiz,Run a |book swap,Organise a |picnic,Hold a |raffle,Run a |safety talk,Organise a |fun run,' +
      'Hold a |bake sale,Run a |pay survey,Organise a |museum trip,Hold a |concert,Run a |pension clinic,Hold a |barbecue',
  ),
  newNames: (
    'chess night,choir,film club,litter pick,craft fair,yoga class,ceilidh,bowling trip,plant swap,photo contest,' +
    'treasure hunt,darts match,coffee break,poetry reading,cycle ride,garden party,karaoke,tennis match,river walk,' +
    'magic show,pottery class,careers talk,charity auction,sewing circle'
  ).split(','),
  costs: ['Prizes', 'Hall hire', 'Drinks', 'Banners', 'Insurance', 'Coach', 'Printing', 'Badges'],
  owners: ['Ann Lee', 'Tom Hall', 'Priya Shah', 'Joe Ward', 'Mia Cole', 'Sam Reed', 'Eve Park', 'Raj Das'],
  frequencies: ['weekly', 'monthly', 'fortnightly'],
  remarks: [],
  pending: 'TBC',
  task: (name) => `Hold a ${name}`,
  goal: (name, count) => `Recruit ${count} members for the ${name}`,
  money: (value) => `£${value}`,
  month: monthName,
  day: (month, day) => `${day} ${monthName(month)}`,
  both: (first, second) => `${first}, ${second}`,
  and: (first, second) => `${first} and ${second}`,
}
