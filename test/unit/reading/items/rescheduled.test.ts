import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

describe('rescheduled tasks', () => {
  test.each([
    ['原定于3月份举行的班主任培训推迟到9月份举行。', ['9 班主任培训推迟到9月份举行']],
    ['原定于去年年底完成的换届，推迟到今年5月底前完成。', ['5 late 换届，推迟到今年5月底前完成']],
    ['原计划4月进行的合唱比赛提前到3月进行。', ['3 合唱比赛提前到3月进行']],
    ['原定于5月20日举办的义诊暂缓。', []],
    ['原定于4月举行的座谈会与表彰会合并，统一于6月举行。', ['6 座谈会与表彰会合并，统一于6月举行']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
  test('原定 without a new date changes nothing', () =>
    expect(itemsOf('3月开展原定的读书活动。')).toEqual(['3 开展原定的读书活动']))
})
