/**
 * `node test/harness/rows/main.ts [--mode pair|triple|late] [--layout NAME] [--seed 1] [--cases 200] [--show 3]
 * [--kind wrong]… [--brief]`: counts the faults of random cases, and tells the first few, cut down to the edits that matter.
 * `--kind` chooses the faults to tell, and `--brief` tells only their edits. GONGNI_CORPUS adds a folder of plans.
 */
import { parseArgs } from 'node:util'
import { z } from 'zod'
import { cutDown, MODES, runCase } from './cases.ts'
import { COUNTED, kindsOf } from './judge.ts'
import { storyOf, Tally } from './report.ts'

const Count = z.coerce.number().int().nonnegative()
const Options = z.object({
  mode: z.enum(MODES).default('pair'),
  layout: z.string().optional(),
  seed: Count.default(1),
  cases: Count.default(200),
  show: Count.default(3),
  kind: z.array(z.enum(COUNTED)).default([...COUNTED]),
  brief: z.boolean().default(false),
})
const text = { type: 'string' } as const
const { values } = parseArgs({
  options: {
    mode: text,
    layout: text,
    seed: text,
    cases: text,
    show: text,
    kind: { ...text, multiple: true },
    brief: { type: 'boolean' },
  },
})
const { mode, layout, seed, cases, show, kind: kinds, brief } = Options.parse(values)

const tally = new Tally()
const failed: string[] = []
for (let count = 0; count < cases; count++) {
  let one
  try {
    one = runCase(mode, seed + count, layout)
  } catch (cause) {
    throw new Error(`Seed ${seed + count} threw.`, { cause })
  }
  tally.add(one)
  const { faults } = one
  const kind = kinds.find((wanted) => faults.flatMap(kindsOf).includes(wanted))
  if (kind === undefined || failed.push(`${one.seed} ${kind}`) > show) continue
  const story = storyOf(cutDown(one, kind))
  console.log(`${brief ? story.replace(/\n(?: {4}.*| {2}.*:$)/gmu, '') : story}\n`)
}
const { user, system } = process.cpuUsage()
console.log(
  `${tally.toString()}\nseeds: ${failed.join(', ')}\n${((user + system) / 1e6).toFixed(1)} s of CPU`,
)
process.exitCode = failed.length > 0 ? 1 : 0
