import { expect, test } from 'vitest'
import { acceptingOffers, decliningOffers, offeredOwners } from '#shared/documents/lastLook/offeredOwners.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { linesIn, planOf, rowsIn, tableOf } from '../../harness/operations.ts'

const MEMBERS = ['周敏', '王芳', 'Dev Patel']
const offersIn = (text: ReadText): string[] => offeredOwners(text, MEMBERS).map(({ owners }) => owners)
const ownersIn = (text: ReadText): string[] => rowsIn(text).map(({ entry }) => entry.owners.join())

test.each([
  ['## 月度安排\n三月份：\n1、读书会，请周敏准备书目\n2、慰问王芳', ['周敏', '王芳']],
  ['## 主要措施\n3月请周敏组织读书会。5月请王芳举办棋赛。', ['周敏', '王芳']],
  [
    `## 月度安排\n${tableOf('月份|工作内容', '3月|读书会，请周敏准备书目', '5月|慰问王芳')}`,
    ['周敏', '王芳'],
  ],
  ['## Schedule\nMay: Quiz, ask Dev for questions\nJune: Sarah will bring rugs', ['Dev Patel', 'Sarah']],
])('[R17] offered owners are accepted or declined, one or all: %s', (source, names) => {
  const text = planOf(source)
  const offers = offeredOwners(text, MEMBERS)
  expect(offersIn(text)).toEqual(names)
  const accepted = readText(applyToText(text, acceptingOffers(text, offers, testId)))
  expect([ownersIn(accepted), offersIn(accepted)]).toEqual([names, []])
  const declined = readText(applyToText(text, decliningOffers(text, offers)))
  expect([ownersIn(declined), offersIn(declined), linesIn(declined)]).toEqual([['', ''], [], linesIn(text)])
  expect(offersIn(readText(applyToText(text, decliningOffers(text, offers.slice(0, 1)))))).toEqual(
    names.slice(1),
  )
})
