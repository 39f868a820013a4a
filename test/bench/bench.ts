/**
 * `npm run bench [-- NAME...]`: measures and prints figures with the machine and the commit.
 * Without names all benches run in turn. Machines are noisy: compare figures of one run.
 * `merge --repo DIR [--repo DIR...] [--out DIR]` replays the merge commits of git repositories.
 * `merge --plans DIR` counts needless questions on the .txt plans in a folder.
 * `merge --plans DIR --release DIR` times merges of those plans, beside a checkout of an earlier release.
 * `fields --plans DIR [--out DIR]` sets and clears their fields, and saves the changed sentences for reading.
 * `age --sizes 500,5000` measures plans with these numbers of updates.
 * `month --release DIR` compares the database after a month of editing with that of an earlier release.
 * `--quick` runs at toy size with the client in dist/, and judges no limit.
 */
import { spawnSync } from 'node:child_process'
import { cpus, release, totalmem } from 'node:os'
import { parseArgs } from 'node:util'
import { BENCHES } from './list.ts'
import { isQuick } from './quick.ts'

// Child processes must not reach a developer's databases.
Object.assign(process.env, { DATABASE_URL: '', REDIS_URL: '' })

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    repo: { type: 'string', multiple: true },
    plans: { type: 'string' },
    release: { type: 'string' },
    out: { type: 'string' },
    sizes: { type: 'string' },
    quick: { type: 'boolean' },
  },
})

// `load` is the older name of `page`.
const names = positionals.map((name) => (name === 'load' ? 'page' : name))
const unknown = names.filter((name) => !(name in BENCHES))
if (unknown.length > 0) {
  console.error(`no bench named ${unknown.join(', ')}; there are ${Object.keys(BENCHES).join(', ')}`)
  process.exit(2)
}

const git = (...args: string[]): string => spawnSync('git', args).stdout.toString().trim()
const changed = git('--no-optional-locks', 'status', '--porcelain') === '' ? '' : ' with uncommitted changes'
console.log(
  `${cpus().length} × ${cpus()[0]?.model ?? 'unknown processor'}, ${Math.round(totalmem() / 2 ** 30)} GiB, Linux ${release()}, ` +
    `Node ${process.version}, commit ${git('rev-parse', '--short', 'HEAD')}${changed}`,
)
if (isQuick) console.log('A quick run at toy size: its figures mean nothing, and no limit is judged.')
for (const [name, bench] of Object.entries(BENCHES)) {
  if (names.length > 0 && !names.includes(name)) continue
  console.log(`\n# ${name}`)
  await bench(values)
}
