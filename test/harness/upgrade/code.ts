/** The reader and the writer of one version: today's, or those of a release from 0.7 on, taken out of git. */
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import type * as textToBlocks from '#shared/reading/inputs/textToBlocks.ts'
import type * as table from '#shared/reading/table/table.ts'
import type * as fromDoc from '#shared/text/fromDoc.ts'
import type * as toDoc from '#shared/text/toDoc.ts'
import type * as applyToDoc from '#shared/writing/doc/applyToDoc.ts'
import type * as write from '#shared/writing/write.ts'

export const LAST_RELEASE = 'c2f5698'

const ROOT = join(import.meta.dirname, '../../..')

const MODULES = [
  'reading/inputs/textToBlocks',
  'reading/table/table',
  'text/fromDoc',
  'text/toDoc',
  'writing/doc/applyToDoc',
  'writing/write',
]

export type Code = typeof textToBlocks &
  typeof table &
  typeof fromDoc &
  typeof toDoc &
  typeof applyToDoc &
  typeof write

async function codeIn(root: string): Promise<Code> {
  const urls = MODULES.map((name) => pathToFileURL(join(root, 'shared', `${name}.ts`)).href)
  return Object.assign({}, ...(await Promise.all(urls.map((url) => import(url)))))
}

export const todaysCode = (): Promise<Code> => codeIn(ROOT)

/** The release runs with today's packages. */
export async function releasedCode(commit: string): Promise<Code> {
  const folder = mkdtempSync(join(tmpdir(), 'gongni-release-'))
  try {
    const archive = join(folder, 'release.tar')
    execFileSync('git', ['archive', '--output', archive, commit, 'shared', 'package.json'], { cwd: ROOT })
    execFileSync('tar', ['-xf', 'release.tar'], { cwd: folder })
    symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction')
    return await codeIn(folder)
  } finally {
    rmSync(folder, { recursive: true })
  }
}
