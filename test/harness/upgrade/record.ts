/** `node test/harness/upgrade/record.ts COMMIT` stores the random drafts of a release that CI opens. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { releasedCode } from './code.ts'
import { plansIn, randomDraft } from './drafts.ts'

const DRAFTS = 60
const FIXTURES = join(import.meta.dirname, '../../fixtures')

const [commit] = process.argv.slice(2)
if (commit === undefined) throw new Error('Name the release by its folder in test/fixtures/released.')
const code = await releasedCode(commit)
const plans = plansIn(join(FIXTURES, 'upgrade'))
const drafts = Array.from({ length: DRAFTS }, (_, at) => randomDraft(code, plans, at + 1))
writeFileSync(join(FIXTURES, 'released', commit, 'drafts.json.gz'), gzipSync(JSON.stringify(drafts)))
