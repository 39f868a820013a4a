/** Members edit the table apart. `test/harness/rows/main.ts` runs the cases of one layout, or replays one. */
import { expect } from 'vitest'
import { sampled, scenario } from '../harness/cases.ts'
import { cutDown, type Mode, runCase } from '../harness/rows/cases.ts'
import { storyOf, Tally } from '../harness/rows/report.ts'

const MAX_NEEDLESS = 0.01
/** A question that covers more than its own field is a known limit (merging.md), so the soak bounds its share. */
const COARSE = ['lossy', 'joined', 'stuck'] as const
const MAX_COARSE = sampled(0, 0.004)

const SCENARIOS: [Mode, title: string, cases: number][] = [
  ['pair', 'each field of two members’ table edits reaches its own row, or is one conflict', 90],
  ['triple', 'so does each of three members’', 27],
  ['late', 'a suggestion that is accepted late gives the right rows, or is refused', 27],
]

for (const [mode, title, cases] of SCENARIOS) {
  const tally = new Tally()
  const [needless, coarse]: [number[], number[]] = [[], []]
  scenario({
    title,
    test: cases,
    soak: 5_000,
    run: (seed) => {
      const one = runCase(mode, seed)
      tally.add(one)
      const fault = one.faults.find(
        ({ kind }) => kind !== 'needless' && !COARSE.some((other) => other === kind),
      )
      if (fault) throw new Error(storyOf(cutDown(one, fault.kind)))
      if (one.faults.some(({ kind }) => kind === 'needless')) needless.push(seed)
      if (one.faults.some(({ kind }) => kind !== 'needless')) coarse.push(seed)
    },
    checkTotals: () => {
      const { all } = tally
      if (sampled(0, 1) > 0) console.log(`${title}\n${tally.toString()}`)
      expect(all.clashing).toBeGreaterThan(all.cases / 10)
      expect(coarse.length, `coarse questions in seeds ${coarse.join(', ')}`).toBeLessThanOrEqual(
        all.cases * MAX_COARSE,
      )
      expect(all.edits).toBeGreaterThan(all.cases * 4)
      expect(all.needless, `needless questions in seeds ${needless.join(', ')}`).toBeLessThanOrEqual(
        Math.ceil(all.cases * MAX_NEEDLESS),
      )
    },
  })
}
