import { hash } from 'node:crypto'
import {
  cpSync,
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { zipSync } from 'fflate'
import { create } from 'tar'
import { normalizePath } from 'vite'
import manifest from '../../../../package.json' with { type: 'json' }
import { standaloneGuide } from '../../../build/guide.ts'
import { licenceNotice, NOTICES_FILE } from '../../../build/notices.ts'
import { buildApp, PACKAGE_ROOT } from './app.ts'
import { DOWNLOAD_TARGETS, type DownloadTarget, nodePackage } from './nodePackage.ts'
import { topFiles } from './scripts.ts'

export const isTarget = (name: string): name is DownloadTarget => Object.hasOwn(DOWNLOAD_TARGETS, name)

type Level = 0 | 1 | 6
type Options = {
  targets: readonly DownloadTarget[]
  out: string
  /** Of compression. */
  level?: Level
  /** A built client, to save building it. */
  client?: string
}

const EXECUTABLE = /\.sh$|^[^/]+\/(gongni|app\/node)$/

function writeZip(file: string, cwd: string, top: string, level: Level): void {
  const files = globSync(`${top}/**`, { cwd }).filter((path) => statSync(join(cwd, path)).isFile())
  const entries = files
    .toSorted()
    .map((path) => [normalizePath(path), readFileSync(join(cwd, path))] as const)
  writeFileSync(file, zipSync(Object.fromEntries(entries), { level, mem: 12 }))
}

/** Modes come from the names, because Windows, where this may run, has none. */
const writeTarball = (file: string, cwd: string, top: string, level: Level): Promise<void> =>
  create(
    {
      file,
      cwd,
      gzip: { level },
      portable: true,
      onWriteEntry: (entry) => {
        entry.mode = entry.type === 'Directory' || EXECUTABLE.test(entry.path) ? 0o755 : 0o644
      },
    },
    [top],
  )

/** In the format of `sha256sum`, for every archive of this version in the folder. */
function writeChecksums(out: string, prefix: string): void {
  const lines = readdirSync(out)
    .filter((name) => name.startsWith(prefix) && /\.(zip|tar\.gz)$/.test(name))
    .map((name) => `${hash('sha256', readFileSync(join(out, name)))}  ${name}\n`)
  writeFileSync(join(out, 'SHA256SUMS'), lines.join(''))
}

/** Writes an archive for each target into `out`, and returns their paths. */
export async function buildDownloads({ targets, out, level = 6, client }: Options): Promise<string[]> {
  using scratch = mkdtempDisposableSync(join(tmpdir(), 'gongni-dist-'))
  const app = join(scratch.path, 'app')
  const serverNotices = await buildApp(app, client)
  const clientNotices = readFileSync(join(app, 'dist', NOTICES_FILE), 'utf8')
  const prefix = `gongni-${manifest.version}-`
  mkdirSync(out, { recursive: true })

  const archives: string[] = []
  for (const target of targets) {
    const isWindows = target === 'windows-x64'
    const node = await nodePackage(target, scratch.path)
    // The Windows package holds only the binary.
    const licensed = isWindows ? await nodePackage('linux-x64', scratch.path) : node
    const nodeLicense = readFileSync(join(licensed.folder, 'LICENSE'), 'utf8')
    const files = {
      ...topFiles(isWindows, manifest.version),
      '使用指南.html': standaloneGuide(),
      'LICENSE.txt': readFileSync(join(PACKAGE_ROOT, 'LICENSE'), 'utf8'),
      'THIRD-PARTY-NOTICES.txt': [
        licenceNotice(`Node.js ${node.version}`, nodeLicense),
        `PACKAGES IN THE SERVER\n\n${serverNotices}`,
        `PACKAGES IN THE BROWSER\n\n${clientNotices}`,
      ].join(''),
    }
    const top = prefix + target
    const binary = isWindows ? 'node.exe' : 'node'
    cpSync(app, join(scratch.path, top, 'app'), { recursive: true })
    cpSync(join(node.folder, 'bin', binary), join(scratch.path, top, 'app', binary))
    for (const [name, text] of Object.entries(files)) writeFileSync(join(scratch.path, top, name), text)

    const archive = join(out, top + (isWindows ? '.zip' : '.tar.gz'))
    if (isWindows) writeZip(archive, scratch.path, top, level)
    else await writeTarball(archive, scratch.path, top, level)
    archives.push(archive)
  }
  writeChecksums(out, prefix)
  return archives
}
