/**
 * Wall and CPU time per project. A process's own counters miss the browsers and servers that it never waits for,
 * so CPU is the whole machine's busy time, divided equally among the jobs that were running.
 */
import { cpus } from 'node:os'

type Sample = { wall: number; cpu: number }

const sample = (): Sample => ({
  wall: performance.now() / 1000,
  cpu: cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0) / 1000,
})

const row = (name: string, { wall, cpu }: Sample): string =>
  `${name.padEnd(12)}${wall.toFixed(0).padStart(6)} s${cpu.toFixed(0).padStart(6)} s`

export class Usage {
  private readonly first = sample()
  private last = this.first
  private readonly running = new Map<unknown, Sample>()
  private readonly projects = new Map<string, Sample>()

  /** `job` is any value that identifies the job to `end`. */
  begin(project: string, job: unknown = project): void {
    this.charge()
    const used = this.projects.get(project) ?? { wall: 0, cpu: 0 }
    this.projects.set(project, used)
    this.running.set(job, used)
  }

  end(job: unknown): void {
    this.charge()
    this.running.delete(job)
  }

  table(): string {
    const now = sample()
    return [
      `${'project'.padEnd(12)}${'wall'.padStart(8)}${'CPU'.padStart(8)}`,
      ...[...this.projects].map(([name, used]) => row(name, used)),
      row('whole run', { wall: now.wall - this.first.wall, cpu: now.cpu - this.first.cpu }),
      'Projects overlap. CPU is the busy time of the whole machine, other programs included,',
      'divided equally among the files that were running.',
    ].join('\n')
  }

  private charge(): void {
    const now = sample()
    for (const used of new Set(this.running.values())) used.wall += now.wall - this.last.wall
    for (const used of this.running.values()) used.cpu += (now.cpu - this.last.cpu) / this.running.size
    this.last = now
  }
}
