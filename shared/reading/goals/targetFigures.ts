import { monthPhrases } from '../phrases/dates.ts'
import { bareFigures, type Figure, figuresIn } from '../phrases/figures.ts'
import { RECURRING } from './goalWords.ts'
import { recurrenceIn } from '../phrases/recurrence.ts'
import { contextOf, exclusionOf } from './exclusions.ts'
import { lastFigure } from './lastFigure.ts'
import { targetOf } from './targets.ts'

/** Which figures of a clause are to be reached, and do not only say how things are or how a text is ordered. */

function isGoal(figure: Figure, clause: string, rest: string, mood: boolean): boolean {
  const context = contextOf(figure, clause, rest, mood)
  return targetOf(context) !== null && exclusionOf(context) === null
}

/** The figures of a clause that are undertaken. `mood` is that of a clause before (力争…), `isDated` says that the sentence has named a month by then. */
export function undertaken(clause: string, rest: string, mood: boolean, isDated: boolean): Figure[] {
  const known = figuresIn(clause)
  const figures = [...known, ...lastFigure(clause, known)]
  const candidates = [...figures, ...bareFigures(clause, figures)]
  if (candidates.length === 0) return []
  const every = recurrenceIn(clause)?.every
  // 津贴按月发放率100%: a share is reached, however often something is done.
  const isRecurring = every !== undefined && RECURRING.has(every)
  const months = monthPhrases(clause)
  return candidates.filter(
    (figure) =>
      (!isRecurring ||
        (figure.unit === '%' && /[率度面]\p{Script=Han}{0,4}$/u.test(clause.slice(0, figure.start)))) &&
      !isForWhom(figure, figures[1], clause) &&
      !months.some((phrase) => figure.start < phrase.end && figure.end > phrase.start) &&
      // An event in a month, or once each semester, is an item and no goal.
      !(
        EVENT.test(figure.unit ?? '') &&
        (isDated ||
          EACH_YEAR.test(clause) ||
          (every === 'half-year' && figure.value === 1 && figure.valueMax === null))
      ) &&
      isGoal(figure, clause, rest, mood),
  )
}

/** 14个楼栋安装门禁30套, 为缺少教练的6支球队各聘1名教练: how many get what the next figure counts. */
const isForWhom = (figure: Figure, next: Figure | undefined, clause: string): boolean =>
  (figure.start === 0 || WITHOUT.test(clause.slice(0, figure.start))) &&
  next !== undefined &&
  next.start > figure.end &&
  /(?:配备|配置|安装|设置|设立|发放|添置|购置|更换|种植|各(?:配|建|设|装|聘|派))/u.test(
    clause.slice(figure.end, next.start),
  )
const WITHOUT = /^[为给在][^，]{0,8}(?:没有?|缺[少乏]?|未|无)[^，]{1,12}的$/u

/** 每年初召开一次大会: as good as a month. */
const EACH_YEAR = /每年[初底末终]/u
const EVENT = /^[次场場期届屆节節]$/u
