import { expect, test } from 'vitest'
import { headingsOf } from '../../../harness/reading.ts'

test('a heading that a copy ran together with the paragraph before it is one, where its number is due', () =>
  expect(
    headingsOf(
      '工会工作计划\n（一）管好经费。账目每季度公布。（二）办好小报。每期约稿十篇。\n（三）关心病号。及时探望。',
    ),
  ).toEqual(['（一）管好经费', '（二）办好小报', '（三）关心病号']))

test('and none where that number has a line of its own', () =>
  expect(
    headingsOf('工会工作计划\n（一）管好经费。详见办法。（二）所列除外。\n（二）办好小报。每期约稿十篇。'),
  ).toEqual(['（一）管好经费', '（二）办好小报']))
