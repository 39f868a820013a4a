import { spawn } from 'node:child_process'

type Options = {
  env: NodeJS.ProcessEnv
  /** Nobody waits for this process, so on Windows it need not outlive its successor. */
  isDetached?: boolean
}

/**
 * Runs this program again, on the port that it had. A new process, because rooms, workers and caches all describe the
 * data that a restore has replaced. The caller has closed its listeners.
 */
export function restart(port: number, { env, isDetached = false }: Options): void {
  const args = [...process.execArgv, ...process.argv.slice(1), '--port', String(port)]
  // It keeps the process id, which a service manager watches.
  if (process.platform !== 'win32') process.execve?.(process.execPath, [process.execPath, ...args], env)
  const child = spawn(process.execPath, args, { env, stdio: 'inherit', detached: isDetached })
  child.once(isDetached ? 'spawn' : 'exit', (code?: number | null) => process.exit(code ?? 0))
}
