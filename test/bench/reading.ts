import { spawnSync } from 'node:child_process'
import { mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { FIELD_LABELS } from '#shared/plan/fields/fieldLabels.ts'
import { FIELD_NAMES } from '#shared/plan/fields/fields.ts'
import { newEntry } from '#shared/writing/fields/entry.ts'
import { rewriteEntry } from '#shared/writing/fields/rewrite.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { LONG_PLANS, type LongPlan, schoolYears } from '../fixtures/longPlans.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { testId } from '../harness/ids.ts'
import { spread } from './figures.ts'
import { sized } from './quick.ts'

const CHARACTERS = sized(200_000, 2_000)
const KEYS = sized(200, 3)
const WARM = sized(20, 1)

const timed = (work: () => void): number => {
  const start = performance.now()
  work()
  return performance.now() - start
}

/** Cost of reading again after a key, in the block that is named and all over the plan in turn. */
function typeInto(name: string, { front, blocks, at }: LongPlan): void {
  const read = makeReader()
  let now = blocks
  read(front, now)
  const press = (place: number): number => {
    now = now.map((block, index) => (index === place ? { ...block, text: `${block.text}字` } : block))
    return timed(() => read(front, now))
  }
  const here = Array.from({ length: KEYS }, () => press(at))
  const all = Array.from({ length: KEYS }, (_, key) => press((key * 37) % blocks.length))
  console.log(
    `reading again after a key, ${blocks.length} blocks ${name}: ${spread(here.slice(WARM), 'ms')}; all over: ${spread(all.slice(WARM), 'ms')}`,
  )
}

const LONG_VALUES = ['1', '一', '1元×', '£5 + ', '3月、', '每月', '王芳、', '（', 'a ', '甲：', '5个，']
/** Four times the length takes 4 times as long in linear time, and 16 in quadratic. */
const MAX_GROWTH = 8

/** Cost of writing a long value into each field, and of reading a plan that has it. */
function longValues(): void {
  let serial = 0
  const cost = (piece: string, length: number): number => {
    const runs = Array.from({ length: sized(5, 1) }, () =>
      timed(() => {
        for (const name of FIELD_NAMES) {
          // Each value is new, so that no cache answers it.
          const words = `${piece.repeat(length / piece.length)}${serial++}`
          rewriteEntry(
            { ...newEntry(name === 'target' ? 'goal' : 'monthlyItem'), text: '春游' },
            { [name]: words },
            'zh-Hans',
          )
          const { front, blocks } = readSource(
            `2027年工作计划\n1、春游（${FIELD_LABELS['zh-Hans'][name]}${words}）`,
            testId,
          )
          readPlan(front, blocks)
        }
      }),
    )
    return Math.min(...runs) / FIELD_NAMES.length
  }
  const length = sized(10_000, 40)
  for (const piece of LONG_VALUES) {
    const [short, long] = [cost(piece, length / 4), cost(piece, length)]
    console.log(
      `a value of ${length} characters of "${piece}": ${long.toFixed(1)} ms, ${(long / short).toFixed(1)} times a quarter of it`,
    )
    if (long / short > sized(MAX_GROWTH, Infinity)) process.exitCode = 1
  }
}

/** Cost of reading a long plan in full and of re-reading after a keystroke, and the score of GONGNI_CORPUS. */
export function reading(): void {
  const long = SCHOOL_YEAR.repeat(Math.ceil(CHARACTERS / SCHOOL_YEAR.length)).slice(0, CHARACTERS)
  const full = Array.from({ length: sized(10, 1) }, () =>
    timed(() => {
      const { front, blocks } = readSource(long, testId)
      readPlan(front, blocks)
    }),
  )
  console.log(`a plan of ${CHARACTERS.toLocaleString('en')} characters read in full: ${spread(full, 'ms')}`)

  longValues()
  for (const count of sized([100, 1_000], [20])) typeInto('of school years', schoolYears(count))
  for (const [name, make] of Object.entries(LONG_PLANS)) typeInto(name, make(sized(5_000, 50)))

  const corpus = process.env['GONGNI_CORPUS']
  if (corpus === undefined) {
    console.log('corpus score: skipped; set GONGNI_CORPUS to a folder with plans and their score.mjs')
    return
  }
  const out = mkdtempSync(join(tmpdir(), 'gongni-score-'))
  const files = readdirSync(corpus).filter((file) => file.endsWith('.txt'))
  const cli = join(import.meta.dirname, '../../server/cli/gongni.ts')
  spawnSync(process.execPath, [cli, 'read', ...files.map((file) => join(corpus, file)), '--out', out], {
    stdio: 'inherit',
  })
  spawnSync(process.execPath, [join(corpus, 'score.mjs'), corpus, out], { stdio: 'inherit' })
  rmSync(out, { recursive: true })
}
