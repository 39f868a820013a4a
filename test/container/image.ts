/** Builds and runs the Dockerfile with buildah, which needs root here, but no engine and no registry of images. */
import { execFile } from 'node:child_process'
import { cpSync, mkdtempSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { z } from 'zod'
import { source } from '../harness/programs.ts'
import { findProgram } from '../system.ts'

const Config = z.object({
  Entrypoint: z.array(z.string()).nullable(),
  Cmd: z.array(z.string()),
  Healthcheck: z.object({ Test: z.tuple([z.literal('CMD')], z.string()) }),
})

/** Returns the command's output; rejects unless it exits with 0. */
export async function output([file = '', ...args]: string[], input?: Buffer): Promise<string> {
  const running = promisify(execFile)(file, args, { maxBuffer: Infinity })
  running.child.stdin?.end(input)
  return (await running).stdout.trim()
}

const npmSetting = (name: string): Promise<string> => output(['npm', 'config', 'get', name])

export class Image {
  readonly name = 'localhost/gongni'
  /** Holds all of buildah's images, containers and volumes. */
  readonly root = mkdtempSync(join(tmpdir(), 'gongni-image-'))

  /** A command line of buildah. */
  command(...args: string[]): string[] {
    const storage = ['--root', join(this.root, 'storage'), '--runroot', join(this.root, 'run')]
    return [findProgram('buildah'), ...storage, '--storage-driver', 'vfs', ...args]
  }

  buildah(...args: string[]): Promise<string> {
    return output(this.command(...args))
  }

  /** Stands in for the official image: a minimal Debian, with this process's Node and this machine's npm. */
  async makeBase(): Promise<string> {
    const container = await this.buildah('from', 'scratch')
    const tree = await this.buildah('mount', container)
    await output([findProgram('debootstrap'), '--variant=minbase', '--include=libatomic1', 'bookworm', tree])
    rmSync(join(tree, 'var/cache/apt'), { recursive: true })
    const local = (path: string): string => join(tree, 'usr/local', path)
    cpSync(realpathSync(process.execPath), local('bin/node'))
    const npm = realpathSync(await output(['sh', '-c', 'command -v npm']))
    cpSync(join(npm, '../..'), local('lib/node_modules/npm'), { recursive: true })
    symlinkSync('../lib/node_modules/npm/bin/npm-cli.js', local('bin/npm'))
    // A network that inspects https needs its certificates.
    const certificates = await npmSetting('cafile')
    if (certificates !== 'null') {
      cpSync(certificates, local('etc/ca.pem'), { dereference: true })
      writeFileSync(local('etc/npmrc'), 'cafile=/usr/local/etc/ca.pem\n')
    }
    await this.buildah('config', '--env', 'PATH=/usr/local/bin:/usr/sbin:/usr/bin', container)
    await this.buildah('commit', '--rm', '--format=docker', container, 'localhost/base')
    return 'localhost/base'
  }

  /** Only Docker's format has a health check. */
  async build(base: string): Promise<void> {
    const args = [`BASE_IMAGE=${base}`, `NPM_CONFIG_REGISTRY=${await npmSetting('registry')}`]
    const flags = ['--isolation=chroot', '--format=docker', '--pull-never', `--tag=${this.name}`]
    await this.buildah('build', ...flags, ...args.map((arg) => `--build-arg=${arg}`), source('.'))
  }

  async config(): Promise<z.infer<typeof Config>> {
    const { Docker } = z
      .object({ Docker: z.object({ config: Config }) })
      .parse(JSON.parse(await this.buildah('inspect', '--type=image', this.name)))
    return Docker.config
  }

  remove(): void {
    rmSync(this.root, { recursive: true, force: true })
  }
}
