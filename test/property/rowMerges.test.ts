/** Members edit the table apart. `test/harness/rows/main.ts` runs the cases of one layout, or replays one. */
import { expect } from 'vitest'
import { sampled, scenario } from '../harness/cases.ts'
import { cutDown, type Mode, runCase } from '../harness/rows/cases.ts'
import { COUNTED, type Counted, type Fault, kindsOf } from '../harness/rows/judge.ts'
import { storyOf, Tally } from '../harness/rows/report.ts'

/** The largest share of the cases that may have each fault. A fault with a share of 0 fails its case. */
const MAX_SHARE: Record<Counted, number> = {
  wrong: 0.02,
  stale: 0,
  askedTotal: 0.005,
  numbers: 0.005,
  needless: 0.03,
  lossy: 0.2,
  hidden: 0,
  joined: 0.02,
  stuck: 0.015,
}

const SCENARIOS: [Mode, title: string, cases: number][] = [
  ['pair', 'each field of two members’ table edits reaches its own row, or is one conflict', 40],
  ['triple', 'so does each of three members’', 12],
  ['late', 'a suggestion that is accepted late gives the right rows, or is refused', 27],
]

for (const [mode, title, cases] of SCENARIOS) {
  const tally = new Tally()
  const faulty: { seed: number; faults: Fault[] }[] = []
  scenario({
    title,
    test: cases,
    soak: 5_000,
    run: (seed) => {
      const one = runCase(mode, seed)
      tally.add(one)
      const fault = one.faults.find((own) => kindsOf(own).some((kind) => MAX_SHARE[kind] === 0))
      if (fault) throw new Error(storyOf(cutDown(one, fault.kind)))
      if (one.faults.length > 0) faulty.push({ seed, faults: one.faults })
    },
    checkTotals: () => {
      const { all } = tally
      if (sampled(0, 1) > 0) console.log(`${title}\n${tally.toString()}`)
      expect(all.clashing).toBeGreaterThan(all.cases / 10)
      expect(all.edits).toBeGreaterThan(all.cases * 4)
      for (const kind of COUNTED) {
        const seeds = faulty.flatMap(({ seed, faults }) =>
          faults.flatMap(kindsOf).includes(kind) ? seed : [],
        )
        expect
          .soft(all[kind], `${kind} in seeds ${seeds.join(', ')}`)
          .toBeLessThanOrEqual(Math.ceil(all.cases * MAX_SHARE[kind]))
      }
    },
  })
}
