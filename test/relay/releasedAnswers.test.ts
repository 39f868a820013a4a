/** Compares today's answers with those recorded from the last release: see test/fixtures/released/README.md. */
import { beforeAll, expect, test } from 'vitest'
import type { Answers } from '../harness/answers/checkout.ts'
import { differences } from '../harness/answers/compare.ts'
import { probe } from '../harness/answers/probes.ts'
import { program, source } from '../harness/programs.ts'
import { releasedJson } from '../harness/released.ts'

/** Each reason, and the differences that it allows. A changed default or meaning never belongs here. */
const CORRECTIONS: Record<string, RegExp> = {
  'titles without labelled fields, whole budgets and kept ones are new readings': /\.reading: 6 → 11$/u,
  'an event’s title leaves its tail to the description':
    /\/ics \.body: [-+] SUMMARY:(?:跳绳比赛|组织职工体检和健康咨询|举办趣味运动会|组织暑期疗休养)(?:（负责人：.+）)?\r$/u,
  'an adopted plan’s notice names no draft':
    /(?:papers of|binder of|binder) :?(?:adopted|amendment)\b.*: - 附件：.*（(?:修订)?草案）$/u,
  'officers come first on a roll':
    /\(attendance of restored\) \.body: (?:- (?:1 . 郑代表|2 . 周主席|3 . 李老师)|\+ (?:1 . 周主席|2 . 李老师|3 . 郑代表)) /u,
  'papers call an online vote 在线, as the screen does':
    /\((?:papers|binder) of (?:ballot|amendment)\).*: (?:- .*线上|\+ .*在线)记名投票/u,
  'a summary does not repeat a ticked heading below itself':
    /^a793e3d gongni summary :closedRich \.out: - (?:完成的工作有：去年工作回顾。)?$/u,
  'no token could ever create a plan or an amendment':
    /^request POST \/plans(?:\/\{plan\}\/amendment)? \.security\.token: true → missing$/u,
}

const recorded: Answers = releasedJson('e98e80d', 'answers.json')
let found: string[] = []

beforeAll(async () => {
  const answers = await probe({ root: source(''), program }, recorded)
  found = Object.entries(recorded).flatMap(([name, was]) => differences(was, answers[name], `${name} `))
}, 600_000)

test('[O5] routes, commands and settings answer as the last release did', () => {
  const allowed = Object.values(CORRECTIONS)
  expect(found.filter((line) => !allowed.some((pattern) => pattern.test(line)))).toEqual([])
})

test.each(Object.entries(CORRECTIONS))('the correction is still needed: %s', (_, pattern) => {
  expect(found.filter((line) => pattern.test(line))).not.toEqual([])
})

test('only an added field is no difference', () => {
  expect(differences({ a: [{ b: 1 }] }, { a: [{ b: 1, c: 2 }], d: 3 }, '')).toEqual([])
  expect(differences({ a: null, b: [1], c: 'x\ny', d: 1 }, { a: 0, b: [1, 2], c: 'x\nz' }, '')).toEqual([
    '.a: null → 0',
    '.b: + 2',
    '.c: - y',
    '.c: + z',
    '.d: 1 → missing',
  ])
})

test('a column may be added at the end, but no released cell may change', () => {
  const sheet = 'S: ["a","b"]\nS: [1]'
  expect(differences(sheet, 'S: ["a","b","c"]\nS: [1,null,3]', '')).toEqual([])
  expect(differences(sheet, 'S: ["a","b","c"]\nS: [1,2,3]', '')).toEqual([': - S: [1]', ': + S: [1,2]'])
  const csv = '\ufeff"a","b"\r\n"x,y",\r\n'
  expect(differences(csv, '\ufeff"a","b","c"\r\n"x,y",,3\r\n', '')).toEqual([])
  expect(differences(csv, '\ufeff"a","b","c"\r\n"x,y",2,3\r\n', '')).toEqual([
    ': - "x,y",\r',
    ': + "x,y",2\r',
  ])
})
