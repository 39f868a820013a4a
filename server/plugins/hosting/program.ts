/** Copies the running program, with its Node, to where only root can change it. */
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
} from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { z } from 'zod'
import { cliError } from '../../cli/command.ts'
import { CURRENT, PROGRAMS, USER } from './places.ts'
import { runProgram } from './system.ts'

const Names = z.record(z.string(), z.string()).default({})
const Manifest = z.object({
  version: z.string(),
  dependencies: Names,
  optionalDependencies: Names,
  peerDependencies: Names,
})

const manifestIn = (folder: string): z.infer<typeof Manifest> =>
  Manifest.parse(JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')))

/** `entry` is the script of the `gongni` command, from `folder`. */
export type Program = { folder: string; version: string; entry: string }

const DOWNLOAD_ENTRY = 'lib/gongni.js'
const PACKAGE_ENTRY = 'lib/server/cli/gongni.js'

/** The download's `app` folder, or the npm package. */
export function ownProgram(): Program {
  const root = resolve(import.meta.dirname, '../../..')
  const [folder, entry] = basename(root) === 'lib' ? [dirname(root), PACKAGE_ENTRY] : [root, DOWNLOAD_ENTRY]
  if (!existsSync(join(folder, entry)))
    throw cliError(
      '不能从源代码安装。请用 npm run dist 生成 Linux 压缩包，解压后运行其中的 gongni。',
      'A checkout cannot be installed. Build the Linux download with npm run dist, and run the gongni in it.',
    )
  return { folder: realpathSync(folder), version: manifestIn(folder).version, entry }
}

export const installedVersion = (): string | null =>
  existsSync(CURRENT) ? manifestIn(CURRENT).version : null

export const isInstalledCopy = ({ folder }: Program): boolean =>
  existsSync(CURRENT) && realpathSync(CURRENT) === folder

/** Where Node would look for a package from `folder`, nearest first. */
function placesOf(name: string, folder: string): string[] {
  const above = dirname(folder)
  return [join(folder, 'node_modules', name), ...(above === folder ? [] : placesOf(name, above))]
}

/**
 * The folders of the packages that a package needs, by their place in a copy at `target`. They may lie among other
 * programs' packages, as after `npm install`.
 */
export function dependenciesOf(folder: string, target: string): Map<string, string> {
  const sources = new Map([[target, folder]])
  for (const [place, source] of sources) {
    const { dependencies, optionalDependencies, peerDependencies } = manifestIn(source)
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies, ...peerDependencies })) {
      const found = placesOf(name, source).find((one) => existsSync(one))
      if (found === undefined) continue
      const visible = placesOf(name, place).find((one) => sources.has(one))
      if (visible !== undefined && sources.get(visible) === realpathSync(found)) continue
      sources.set(join(visible === undefined ? target : place, 'node_modules', name), realpathSync(found))
    }
  }
  sources.delete(target)
  return sources
}

function copyFiles({ folder, entry }: Program, target: string): void {
  if (entry === DOWNLOAD_ENTRY) return cpSync(folder, target, { recursive: true, dereference: true })
  for (const name of ['package.json', 'lib'])
    cpSync(join(folder, name), join(target, name), { recursive: true })
  cpSync(process.execPath, join(target, 'node'))
  for (const [place, source] of dependenciesOf(folder, target))
    cpSync(source, place, {
      recursive: true,
      dereference: true,
      filter: (path) => path !== join(source, 'node_modules'),
    })
}

/** Returns the copy's folder, once the service's user has run it. The service still uses the one before. */
export function copyProgram(program: Program): string {
  mkdirSync(PROGRAMS, { recursive: true })
  // A run that was cut off has left its copy, which may be what filled the disk.
  removeUnusedCopies()
  const target = mkdtempSync(join(PROGRAMS, `${program.version}-`))
  copyFiles(program, target)
  runProgram('chown', '-R', 'root:root', target)
  runProgram('chmod', '-R', 'u=rwX,go=rX', target)
  runProgram('sync', '--file-system', target)
  runProgram('runuser', '-u', USER, '--', join(target, 'node'), join(target, program.entry), '--help')
  return target
}

export function switchToCopy(folder: string): void {
  const link = `${CURRENT}.part`
  rmSync(link, { force: true })
  symlinkSync(basename(folder), link)
  renameSync(link, CURRENT)
}

export function removeUnusedCopies(): void {
  const used = existsSync(CURRENT) ? [basename(CURRENT), basename(realpathSync(CURRENT))] : []
  for (const name of readdirSync(PROGRAMS))
    if (!used.includes(name)) rmSync(join(PROGRAMS, name), { recursive: true })
}
