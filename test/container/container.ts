/** A server that is the image's own command, run as the image's own user. It shares this machine's network. */
import { globSync, readFileSync, realpathSync, renameSync, rmSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { onTestFinished } from 'vitest'
import { LoggedServer } from '../harness/sharedServer.ts'
import { type Image, output } from './image.ts'

const childrenOf = (pid: number): number[] =>
  globSync(`/proc/${pid}/task/*/children`).flatMap((file) =>
    (readFileSync(file, 'utf8').match(/\d+/gu) ?? []).map(Number),
  )

/** The first descendant that is not one of buildah's own. */
function commandBelow(pid: number): number {
  if (!readFileSync(`/proc/${pid}/comm`, 'utf8').includes('buildah')) return pid
  const [child] = childrenOf(pid)
  if (child === undefined) throw new Error('the container runs no command')
  return commandBelow(child)
}

export class Container extends LoggedServer {
  private readonly image: Image
  private name: string

  private constructor(image: Image, name: string, settings: Record<string, string>) {
    super(settings)
    this.image = image
    this.name = name
  }

  /** Makes a container with a new volume, which `data` leads to. It is removed when the test ends. */
  static async create(image: Image, settings: Record<string, string> = {}): Promise<Container> {
    const container = new Container(image, await image.buildah('from', '--pull-never', image.name), settings)
    onTestFinished(() => container.remove())
    const { Entrypoint, Cmd } = await image.config()
    container.command = [...(Entrypoint ?? []), ...Cmd]
    container.link(await container.makeVolume())
    return container
  }

  /** Keeps only the volume, as an upgrade does. Buildah gives each container its own, so the folder is moved. */
  async recreate(): Promise<void> {
    const old = this.name
    this.name = await this.image.buildah('from', '--pull-never', this.image.name)
    const volume = await this.makeVolume()
    const kept = realpathSync(this.data)
    this.link(volume)
    renameSync(kept, volume)
    await this.image.buildah('rm', old)
  }

  /** The first run makes it. Returns its folder. */
  private async makeVolume(): Promise<string> {
    await this.exec(['true'])
    const id = await this.image.buildah('inspect', '--format={{.ContainerID}}', this.name)
    const [volume] = globSync(join(this.image.root, 'storage/*', id, 'userdata/buildah-volumes/*'))
    if (volume === undefined) throw new Error('the image has no volume')
    return volume
  }

  private link(volume: string): void {
    rmSync(this.data, { recursive: true })
    symlinkSync(volume, this.data)
  }

  private inside(command: readonly string[], settings: Record<string, string>): string[] {
    const flags = Object.entries({ GONGNI_PORT: this.port, ...settings }).map(
      ([name, value]) => `--env=${name}=${value}`,
    )
    return this.image.command('run', '--isolation=chroot', ...flags, this.name, '--', ...command)
  }

  protected override commandLine(settings: Record<string, string>): string[] {
    return this.inside(this.command, settings)
  }

  /** As `docker compose exec` does, or `run` while the server is stopped. */
  exec(command: readonly string[], input?: Buffer): Promise<string> {
    return output(this.inside(command, this.environment), input)
  }

  /** The process that an engine signals. Buildah would answer any signal to itself with SIGKILL. */
  override pid(): number {
    return commandBelow(super.pid())
  }

  protected override signal(signal: NodeJS.Signals): void {
    process.kill(this.pid(), signal)
  }

  override async remove(): Promise<void> {
    await super.remove()
    await this.image.buildah('rm', this.name)
  }
}
