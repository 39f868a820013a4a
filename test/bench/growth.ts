import { globSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as prng from 'lib0/prng'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../harness/ids.ts'
import { sized } from './quick.ts'

const SECONDS = 60
const MAX_TEXTS = sized(Infinity, 20)
const SHORT = sized(4_000, 40)
const LONG = sized(32_000, 320)
/** Below so many milliseconds no ratio says anything. */
const MIN_MS = 150
/** A text eight times as long may take so many times as long: the machine has other work, too. */
const MAX_RATIO = 14

const SIGNS = Array.from('，。、：；()（）“”《》「」|—-%．.\n\t ').concat(
  '12',
  '3月',
  '2026年',
  'the ',
  '一、',
  '1、',
)

/** A quick run reads the same texts every time. */
const seeded = prng.create(1)
const random = sized(Math.random, () => prng.real53(seeded))

const pick = (from: readonly string[]): string => from[Math.floor(random() * from.length)] ?? ''

/** The words that the reader's own patterns look for: a pattern that tries again from each of them is found by them. */
function vocabulary(): string[] {
  const root = join(import.meta.dirname, '../../shared/reading/reader')
  const source = globSync('**/*.ts', { cwd: root }).map((file) => readFileSync(join(root, file), 'utf8'))
  return [...new Set(source.join('\n').match(/\p{Script=Han}{1,6}/gu))]
}

function timeOf(text: string): number {
  const start = performance.now()
  const { front, blocks } = readSource(text, testId)
  readPlan(front, blocks)
  return performance.now() - start
}

/** Reads a few words repeated without end, and names those that take longer than their length explains (RULES R7). */
export function growth(): void {
  const words = vocabulary()
  const end = performance.now() + SECONDS * 1_000
  let [tried, slow] = [0, 0]
  for (; performance.now() < end && tried < MAX_TEXTS; tried++) {
    const length = 1 + Math.floor(random() * 6)
    const unit = Array.from({ length }, () => pick(random() < 0.6 ? words : SIGNS)).join('')
    const [before, behind] = [pick(words), pick(words)]
    const take = (size: number): number =>
      timeOf(`${before}${unit.repeat(Math.ceil(size / unit.length)).slice(0, size)}${behind}`)
    const isSlow = (short: number, long: number): boolean => long > MIN_MS && long > MAX_RATIO * short
    if (!isSlow(take(SHORT), take(LONG))) continue
    const short = Math.min(take(SHORT), take(SHORT), take(SHORT))
    const long = Math.min(take(LONG), take(LONG))
    if (!isSlow(short, long)) continue
    slow += 1
    console.log(
      `${JSON.stringify([before, unit, behind])}: ${short.toFixed(0)} ms for ${SHORT}, ${long.toFixed(0)} ms for ${LONG}`,
    )
  }
  console.log(`${tried} texts read, ${slow} of them in time that grows faster than they do`)
}
