/** A Windows account under Wine, in a Debian root that docs/develop/testing.md describes. It needs root, for chroot and mount. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { basename, join, relative } from 'node:path'
import { type Desktop, moveStick, type Outcome, runFile, type Stick } from '../harness/desktop.ts'

const USER = '周 主席'

export class WineDesktop implements Desktop {
  readonly home: string
  readonly data: string
  readonly suffix = { launcher: '.cmd', command: '.cmd' }
  private readonly root: string
  private readonly folder: string
  private readonly ownsMount: boolean
  private runs = 0

  constructor(root: string) {
    this.root = root
    this.folder = mkdtempSync(join(root, 'tmp/gongni-'))
    this.home = join(this.folder, 'wine/drive_c/users', USER)
    this.data = join(this.home, 'AppData/Local/Gongni')
    this.ownsMount = !existsSync(join(root, 'proc/self'))
    if (this.ownsMount) execFileSync('mount', ['-t', 'proc', 'proc', join(root, 'proc')])
  }

  start(): Promise<Outcome> {
    return this.inRoot(this.folder, 'wineboot', '-i')
  }

  run(file: string, ...args: string[]): Promise<Outcome> {
    const path = `C:\\${relative(join(this.folder, 'wine/drive_c'), file).replaceAll('/', '\\')}`
    return this.inRoot(this.home, 'wine', 'cmd', '/c', 'call', path, ...args)
  }

  async plugIn(from?: string): Promise<Stick> {
    const folder = join(this.folder, 'stick')
    moveStick(from, folder)
    symlinkSync('../../stick', join(this.folder, 'wine/dosdevices/e:'))
    return { folder, path: 'E:' }
  }

  /** Exported, because that is the only output of `reg` in Unicode. */
  async loginEntry(): Promise<string> {
    const key = String.raw`HKCU\Software\Microsoft\Windows\CurrentVersion\Run`
    await this.inRoot(this.home, 'wine', 'reg', 'export', key, 'run.reg', '/y')
    return readFileSync(join(this.home, 'run.reg'), 'utf16le')
  }

  wine(...command: string[]): Promise<Outcome> {
    return this.inRoot(this.home, 'wine', ...command)
  }

  /** Ends this account's programs, which have a wineserver of their own. */
  async remove(): Promise<void> {
    await this.inRoot(this.folder, 'sh', '-c', 'wineserver -k; wineserver -w')
    if (this.ownsMount) execFileSync('umount', [join(this.root, 'proc')])
    rmSync(this.folder, { recursive: true, force: true })
  }

  /** Output goes to a file, because Node under Wine cannot write to a pipe. */
  private async inRoot(cwd: string, ...command: string[]): Promise<Outcome> {
    const own = `/tmp/${basename(this.folder)}`
    const log = `output-${this.runs++}.txt`
    const env = {
      PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
      HOME: own,
      USER,
      LANG: 'C.UTF-8',
      WINEPREFIX: `${own}/wine`,
      WINEDEBUG: '-all',
      WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
      GONGNI_PORT: '0',
    }
    const script = `cd "$0" && "$@" >${own}/${log} 2>&1 </dev/null`
    const args = [this.root, 'sh', '-c', script, `/${relative(this.root, cwd)}`, ...command]
    const { code } = await runFile('chroot', args, '/', env)
    return { code, output: readFileSync(join(this.folder, log), 'utf8') }
  }
}
