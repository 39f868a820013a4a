/** Compares the relay with Hocuspocus and SQLite under the same load. `ROUNDS=1` makes a short run. */
import { execFileSync } from 'node:child_process'
import { z } from 'zod'
import { type Figures, printFigures, quantile } from '../figures.ts'
import { fanOut, typingScripts, WRITERS } from '../relayFanOut.ts'
import { bare, inFresh, ours, type Target } from '../relayTargets.ts'
import { hocuspocus } from './hocuspocusTarget.ts'
import { isQuick, sized } from '../quick.ts'

const CLIENTS = sized(100, WRITERS + 1)
const UPDATES_PER_WRITER = sized(25_000, 100)
const THROUGHPUT = 'deliveries/s, saturated'
const Rounds = z.coerce.number().int().min(1).max(25).default(sized(7, 1))
/** A quick run installs nothing, so the server that only broadcasts stands in. */
const PEER = sized({ name: 'Hocuspocus with SQLite', start: hocuspocus }, { name: 'bare ws', start: bare })

/** package.json overrides better-sqlite3 with version 13, which ships its binaries and needs no install script. */
function installPeers(): void {
  const args = ['install', '--prefix', import.meta.dirname, '--no-save', '--ignore-scripts', '--no-audit']
  execFileSync('npm', args, { stdio: ['ignore', 'ignore', 'inherit'] })
}

const medians = (rounds: readonly Figures[]): Figures =>
  Object.fromEntries(
    Object.keys(rounds[0] ?? {}).map((name) => {
      const values = rounds.map((figures) => figures[name] ?? Number.NaN)
      return [name, quantile(values, 0.5)]
    }),
  )

export async function peers(): Promise<void> {
  const rounds = Rounds.parse(process.env['ROUNDS'])
  if (!isQuick) installPeers()
  const scripts = typingScripts(UPDATES_PER_WRITER)
  const measure = (target: Target): Promise<Figures> => fanOut(target, CLIENTS, scripts)
  const gongni: Figures[] = []
  const peer: Figures[] = []
  for (let round = 1; round <= rounds; round++) {
    const own = await inFresh(() => ours(CLIENTS), measure)
    const other = await inFresh(PEER.start, measure)
    gongni.push(own)
    peer.push(other)
    const ratio = (own[THROUGHPUT] ?? Number.NaN) / (other[THROUGHPUT] ?? Number.NaN)
    console.log(`round ${round} of ${rounds}: ${ratio.toFixed(2)} times the deliveries`)
  }
  printFigures(
    `one plan, ${CLIENTS} clients, ${WRITERS} of them writing: medians of Gongni, then of ${PEER.name}`,
    [medians(gongni), medians(peer)],
  )
}
