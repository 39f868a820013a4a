/** The Linux download and the npm package, built from the working tree and npm's cache. The client must be built. */
import { execFileSync } from 'node:child_process'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { buildDownloads } from '../../../server/plugins/office/download/archives.ts'
import { source } from '../programs.ts'
import { tempFolder } from '../tempFolder.ts'

/**
 * Call once in a file. The result unpacks the download where only root can enter, and returns its `gongni` command.
 * With `version`, it claims to be that one.
 */
export function downloads(): (version?: string) => Promise<string> {
  const out = mkdtempSync(join(tmpdir(), 'gongni-releases-'))
  afterAll(() => rmSync(out, { recursive: true }))
  let built: Promise<string[]> | undefined

  return async (version) => {
    const target = process.arch === 'arm64' ? 'linux-arm64' : 'linux-x64'
    built ??= buildDownloads({ targets: [target], out, level: 0, client: source('dist') })
    const [folder, [archive = '']] = [tempFolder(), await built]
    execFileSync('tar', ['-xzf', archive, '-C', folder, '--strip-components=1'])
    const file = join(folder, 'app/package.json')
    if (version !== undefined)
      writeFileSync(file, JSON.stringify({ ...JSON.parse(readFileSync(file, 'utf8')), version }))
    return join(folder, 'gongni')
  }
}

/** The package's command, as `npm install` leaves it, beside its dependencies. Those are links to the checkout's. */
export function unpackPackage(): string {
  const [tree, modules] = [tempFolder(), join(tempFolder(), 'node_modules')]
  for (const name of [
    'client',
    'server',
    'shared',
    'docs',
    'package.json',
    'tsconfig.json',
    'vite.config.ts',
    'LICENSE',
  ])
    cpSync(source(name), join(tree, name), { recursive: true })
  symlinkSync(source('node_modules'), join(tree, 'node_modules'))
  const env = { ...process.env, NODE_ENV: undefined, npm_config_update_notifier: 'false' }
  const archive = execFileSync('npm', ['pack', '--offline', '--silent', '--ignore-scripts=false'], {
    cwd: tree,
    env,
    encoding: 'utf8',
  }).trim()
  mkdirSync(join(modules, 'gongni'), { recursive: true })
  execFileSync('tar', ['-xzf', join(tree, archive), '-C', join(modules, 'gongni'), '--strip-components=1'])
  for (const name of readdirSync(source('node_modules')))
    symlinkSync(source(`node_modules/${name}`), join(modules, name))
  return join(modules, 'gongni/server/bin/gongni.js')
}
