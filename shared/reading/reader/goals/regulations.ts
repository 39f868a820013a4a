import { type FigureRule, isBounded } from './figureRule.ts'

/** Not a reduction: 人均水费降到20元以下 is a goal. */
const PER_UNIT =
  /^(?![^，]*[降减压])[^，]*(?:每(?:人|位|名|户|份|桌|次|顿|餐|晚|天|日|笔|件|套|组|队)|人均|单[次笔价件]|标准(?!化))/u
/** Not a rate: 每批次品率不得高于1% is a goal. */
const PROHIBITION = /(?:每(?!年)|单[次笔]|罚|扣(?!分))[^，率]*不得/u
/** Not a deadline or another word with 限: 限期整改, 有限公司. */
const LIMIT = /(?<![不期时年权有无极局])限(?![期时度])[^，]{0,8}$/u
const ENTRY = /[每各][^，]*(?:[可多]报|报名|推荐|选送|选派|参赛)/u
const ON_DUTY = /(?:在岗|在场|到场|值守|值班|留守|陪同|随行|看护|带队)$/u
/** From this many people on, staffing is a goal: 动员不少于30名党员值班. */
const MIN_CROWD = 10
const CONSEQUENCE =
  /^的(?:$|\p{Script=Han}{0,4}(?:须|必须|应|要|由|经(?!费)|不得|不予|取消|予以|给予(?:批|警|处|通)|通报|视为|一律|扣))/u
/** 方可, 才能 as "only then"; not in 地方能手 or 才能展示. */
const ONLY_THEN =
  /^[^，]{0,12}(?:(?<![地双对])方(?:可|能(?![手工源力人]))|始得|才能[上开参表通生进申领报使])|^，(?:方[可能]|始得)/u

/** Standing rules apply whenever something is done, so their figures are never reached. */
export const REGULATIONS: readonly FigureRule[] = [
  {
    name: 'permission',
    example: '可安排2次工作餐',
    matches: ({ before }) => /^(?:每人|每户|每队)?(?:也|还)?可以?(?!能)/u.test(before),
  },
  {
    // Also covers the idiom 货比三家.
    name: 'trigger of a penalty',
    example: '连续三次缺席的取消资格',
    matches: ({ unit, before, after }) =>
      /(?:连续|货比)$|^每[少缺漏迟晚误][^，]{0,4}$/u.test(before) ||
      (unit === '次' && /^(?:无故|[未不缺迟])[^，]{0,12}的/u.test(after)),
  },
  {
    name: 'threshold with a consequence',
    example: '超过5000元的须经讨论',
    matches: ({ figure, unit, after }) =>
      CONSEQUENCE.test(after) ||
      (unit === '元' && isBounded(figure) && /^的?(?:报(?!销)|由|经(?!费)|须|必须|不得)/u.test(after)),
  },
  {
    name: 'spending cap per head or item',
    example: '每人聚餐不超过60元',
    matches: ({ figure, unit, before }) =>
      unit === '元' && figure.comparator === '<=' && PER_UNIT.test(before),
  },
  {
    name: 'prohibition',
    example: '每天加班不得超过2小时',
    matches: ({ figure, before }) => figure.comparator === '<=' && PROHIBITION.test(before),
  },
  {
    name: 'entry limit',
    example: '每个分会限报2人',
    matches: ({ figure, before }) => LIMIT.test(before) || (figure.comparator === '<=' && ENTRY.test(before)),
  },
  {
    name: 'minimum staffing',
    example: '至少两名护士值守',
    matches: ({ figure, unit, after }) =>
      figure.value < MIN_CROWD &&
      /^[人名位]$/u.test(unit) &&
      figure.comparator === '>=' &&
      ON_DUTY.test(after),
  },
  {
    name: 'guideline',
    example: '每桌以8人为宜',
    matches: ({ after }) => /^为(?:原则|宜|限|准|度|[上下]限)(?:的|$)/u.test(after),
  },
  {
    name: 'precondition',
    example: '满20学时方能上岗',
    matches: ({ after, rest }) => ONLY_THEN.test(after + rest),
  },
]
