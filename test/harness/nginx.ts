import { writeFileSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { findProgram } from '../system.ts'
import { Daemon } from './daemon.ts'

/** Runs nginx in `folder` with this content in its `http` block. */
export function startNginx(folder: string, http: string): Promise<Daemon> {
  const temp = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map(
    (name) => `${name}_temp_path ${name};`,
  )
  const file = join(folder, 'nginx.conf')
  writeFileSync(
    file,
    `daemon off; master_process off; user ${userInfo().username}; pid nginx.pid; error_log stderr notice;
     events { worker_connections 16384; }
     http { access_log off; ${temp.join(' ')} ${http} }`,
  )
  // It reports its limits once it listens.
  const options = { ready: /getrlimit/, stopSignal: 'SIGTERM' } as const
  return new Daemon([findProgram('nginx'), '-p', folder, '-e', 'stderr', '-c', file], options).start()
}
