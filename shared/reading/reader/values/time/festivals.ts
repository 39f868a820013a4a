import { LUNAR_FESTIVALS } from '#shared/plan/calendar/lunar.ts'
import { oneOf, words } from '../../text/patterns.ts'

/**
 * Festivals and their months. Lunar festivals (春节, 端午, 中秋, 重阳) move, so their month is resolved later,
 * once the plan's year is known.
 */

type FestivalDate = {
  months?: readonly number[]
  day?: number
  nth?: number
  weekday?: number
  lunar?: readonly [number, number]
}
const festival = (
  example: string,
  date: FestivalDate,
  ...others: RegExp[]
): { example: string; name: RegExp; date: FestivalDate } => ({
  example,
  name: oneOf(...others, example),
  date,
})
const on = (month: number, day: number): FestivalDate => ({ months: [month], day })

/** Use the names with the `i` flag, on Simplified text. */
export const FESTIVALS = [
  festival('元旦', on(1, 1), /新年|new year['’]?s day/u),
  festival('情人节', on(2, 14), /valentine['’]?s day/u),
  festival('妇女节', on(3, 8), /三[·.]?八|(?:international )?women['’]?s day/u),
  festival('植树节', on(3, 12)),
  festival('清明', { months: [4] }),
  festival('劳动节', on(5, 1), /五[·.]?一|may day/u),
  festival('青年节', on(5, 4), /五[·.]?四/u),
  festival('护士节', on(5, 12)),
  festival('母亲节', { months: [5], nth: 2, weekday: 6 }),
  festival('儿童节', on(6, 1), /六[·.]?一/u),
  festival('建党节', on(7, 1), /七[·.]?一|建党日/u),
  festival('建军节', on(8, 1), /八[·.]?一/u),
  festival('教师节', on(9, 10)),
  // Alone, 十一 is eleven.
  festival('国庆', on(10, 1), /十[·.]一|(?<!月)十一(?=[”"」前期国节假长放之来当后])/u),
  festival('halloween', on(10, 31)),
  festival('感恩节', { months: [11], nth: 4, weekday: 3 }),
  festival('冬至', { months: [12] }),
  festival('平安夜', on(12, 24), /christmas eve/u),
  festival('圣诞', on(12, 25), /[圣耶]誕|(?:christ|x)mas(?: day)?/u),
  festival('boxing day', on(12, 26)),
  festival('跨年夜', on(12, 31), /new year['’]?s eve/u),
  festival('春节', { lunar: LUNAR_FESTIVALS.spring.date }, /(?:chinese|lunar) new year|spring festival/u),
  festival('元宵', { lunar: LUNAR_FESTIVALS.lantern.date }, /lantern festival/u),
  festival('端午', { lunar: LUNAR_FESTIVALS.dragonBoat.date }, /dragon boat festival/u),
  festival('七夕', { lunar: [7, 7] }),
  festival('中秋', { lunar: LUNAR_FESTIVALS.midAutumn.date }, /mid-autumn festival/u),
  festival('重阳', { lunar: LUNAR_FESTIVALS.doubleNinth.date }),
]
export const HONOURED = words`劳动 妇女 青年 护士 儿童 建[党军] 教师 国庆`
