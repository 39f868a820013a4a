/** A folder outside the checkout with a git repository of the working tree. */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { promisify } from 'node:util'

const CHECKOUT = join(import.meta.dirname, '../..')

export class Workspace {
  readonly root = realpathSync(mkdtempSync(join(tmpdir(), 'gongni-install-')))
  readonly source = join(this.root, 'source')
  /** Without the checkout's tools, which `npm test` puts on the PATH. */
  readonly path = (process.env['PATH'] ?? '')
    .split(delimiter)
    .filter((entry) => !entry.includes('node_modules'))
    .join(delimiter)

  async create(): Promise<void> {
    const files = await this.run(
      CHECKOUT,
      'git',
      'ls-files',
      '-z',
      '--cached',
      '--others',
      '--exclude-standard',
      ':!test',
    )
    for (const file of files.split('\0')) {
      if (file !== '' && existsSync(join(CHECKOUT, file)))
        cpSync(join(CHECKOUT, file), join(this.source, file))
    }
    const git = (...args: string[]) =>
      this.run(this.source, 'git', '-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args)
    await git('init')
    await git('add', '.')
    await git('commit', '--no-gpg-sign', '--message', 'Snapshot')
  }

  /** Makes an empty npm project. */
  project(name: string): string {
    const folder = join(this.root, name)
    mkdirSync(folder)
    writeFileSync(join(folder, 'package.json'), '{}')
    return folder
  }

  /** Returns the command's output; rejects unless it exits with 0. */
  async run(cwd: string, command: string, ...args: string[]): Promise<string> {
    const env = {
      ...process.env,
      PATH: this.path,
      NODE_ENV: undefined,
      GONGNI_DATA: undefined,
      GONGNI_ENV_FILE: undefined,
      npm_config_prefer_offline: 'true',
      npm_config_audit: 'false',
      npm_config_update_notifier: 'false',
    }
    return (await promisify(execFile)(command, args, { cwd, env })).stdout.trim()
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true })
  }
}
