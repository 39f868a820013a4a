/** `npm run dist -- [--target NAME]… [--out DIR]`: builds the downloads. */
import { statSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { exitWith, orExit } from '../../../lib/errors.ts'
import { buildDownloads, isTarget } from './archives.ts'
import { DOWNLOAD_TARGETS } from './nodePackage.ts'

const { values } = orExit(() =>
  parseArgs({
    options: {
      target: { type: 'string', multiple: true, default: Object.keys(DOWNLOAD_TARGETS) },
      out: { type: 'string', default: 'release' },
    },
  }),
)
const targets = [...new Set(values.target)].map((name) =>
  isTarget(name)
    ? name
    : exitWith(`There is no target ${name}. Choose from ${Object.keys(DOWNLOAD_TARGETS).join(', ')}.`),
)
for (const archive of await buildDownloads({ targets, out: values.out }))
  console.log(`${archive}  ${(statSync(archive).size / 1e6).toFixed(1)} MB`)
