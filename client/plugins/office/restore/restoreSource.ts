import type {
  BackupCheck,
  BackupChoice,
  FoundBackups,
  RestoreRequest,
  RestoreResult,
} from '#shared/wire/restore.ts'

/** The server's side of a restore. The first-run page and 设置 reach it in different ways. */
export type RestoreSource = {
  list: (folder?: string) => Promise<FoundBackups>
  check: (choice: BackupChoice) => Promise<BackupCheck>
  /** Resolves once the server is running again. */
  restore: (request: RestoreRequest) => Promise<RestoreResult>
}

const RETRY_MS = 300
const RESTART_MS = 120_000

/** Repeats `ask` until the server, which is starting again, answers it. */
export async function whenRunning(ask: () => Promise<unknown>): Promise<void> {
  const deadline = performance.now() + RESTART_MS
  for (;;) {
    try {
      await ask()
      return
    } catch (cause) {
      if (performance.now() > deadline) throw cause
      await new Promise((resolve) => setTimeout(resolve, RETRY_MS))
    }
  }
}
