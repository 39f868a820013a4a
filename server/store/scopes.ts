import { AsyncLocalStorage } from 'node:async_hooks'
import { Mutex } from '../lib/mutex.ts'
import type { Maintenance } from './database.ts'

/** A transaction, a savepoint, or the root outside both. */
export class TransactionScope {
  /** Held for as long as a child scope is open on the same connection. */
  readonly mutex = new Mutex()
  readonly afterCommit: (() => void)[] = []
  hasEnded = false
}

/** Tracks the scope of each async context, so that callers pass no transaction handle. */
export abstract class ScopedDatabase {
  abstract readonly maintenance: Maintenance
  protected readonly root = new TransactionScope()
  private readonly context = new AsyncLocalStorage<TransactionScope>()

  detached<T>(work: () => T): T {
    return this.context.getStore() === undefined ? work() : this.context.run(this.root, work)
  }

  afterCommit(callback: () => void): void {
    const scope = this.scope()
    if (scope === this.root) callback()
    else scope.afterCommit.push(callback)
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.maintenance.close()
  }

  protected scope(): TransactionScope {
    const scope = this.context.getStore() ?? this.root
    // Otherwise a task that outlives a rolled-back transaction would commit its remaining writes.
    if (scope.hasEnded) throw new Error('the transaction has already ended')
    return scope
  }

  protected async within<T>(scope: TransactionScope, work: () => Promise<T>): Promise<T> {
    try {
      return await this.context.run(scope, work)
    } finally {
      scope.hasEnded = true
      // A savepoint that `work` did not await must end first.
      if (scope.mutex.isLocked) await scope.mutex.run(() => undefined)
    }
  }
}

/** The statements around a scope. */
export type Boundaries = { begin: string; end: string; rollback: string }

export const SAVEPOINT: Boundaries = {
  begin: 'SAVEPOINT nested',
  end: 'RELEASE nested',
  rollback: 'ROLLBACK TO nested; RELEASE nested',
}
