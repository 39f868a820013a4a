/** Every benchmark runs to its end at toy size. No figure is judged. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { BENCHES } from '../bench/list.ts'
import { source } from '../harness/programs.ts'
import { hasProgram } from '../system.ts'

/** Vitest's own variables, and those with which a developer chooses what a benchmark measures. */
const NOT_INHERITED = /^(VITEST.*|NODE_ENV|GONGNI_CORPUS|BENCH_PLANS|ROUNDS|BLOCKS|PARTS|CADDY)$/u

/** Benchmarks read /proc. */
const canRun = process.platform === 'linux' && hasProgram('chromium')

/** A benchmark that crashes or hangs leaves its servers in its process group. */
function endGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL')
  } catch {
    // Nothing was left.
  }
}

test.runIf(canRun).for(Object.keys(BENCHES))(
  '[soak] npm run bench -- %s --quick prints its figures',
  async (name) => {
    const child = spawn('npm', ['run', '--silent', 'bench', '--', name, '--quick'], {
      cwd: source('.'),
      env: Object.fromEntries(Object.entries(process.env).filter(([key]) => !NOT_INHERITED.test(key))),
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    })
    onTestFinished(() => endGroup(child.pid))
    child.once('exit', () => endGroup(child.pid))
    const [output, errors] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')])

    expect(child.exitCode, output + errors).toBe(0)
    const [, figures = ''] = output.split(`\n# ${name}\n`)
    expect(figures).toMatch(/\d/u)
    expect(figures).not.toMatch(/NaN|Infinity|undefined/u)
  },
)
