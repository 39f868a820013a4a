/** `node test/harness/upgrade/record.ts COMMIT` stores the random drafts and backlogs of a release that CI opens. */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { randomBacklog } from './backlogs.ts'
import { releasedCode } from './code.ts'
import { plansIn, randomDraft } from './drafts.ts'

const DRAFTS = 60
const FIXTURES = join(import.meta.dirname, '../../fixtures')

const [commit] = process.argv.slice(2)
if (commit === undefined) throw new Error('Name the release by its folder in test/fixtures/released.')
const code = await releasedCode(commit)
const plans = plansIn(join(FIXTURES, 'upgrade'))
const seeds = Array.from({ length: DRAFTS }, (_, at) => at + 1)
for (const [name, make] of Object.entries({ drafts: randomDraft, backlogs: randomBacklog })) {
  const path = join(FIXTURES, 'released', commit, `${name}.json.gz`)
  // What a release wrote is never written again.
  if (!existsSync(path))
    writeFileSync(path, gzipSync(JSON.stringify(seeds.map((seed) => make(code, plans, seed)))))
}
