import { useEffect, useState, useSyncExternalStore } from 'react'
import { adoptionOf } from '#shared/documents/export/adoption.ts'
import type { ExportSource } from '#shared/documents/export/exportPlan.ts'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf, type FrozenPlan, parseFrozen } from '#shared/record/adoption/frozen.ts'
import { currentRound, type Round } from '#shared/record/adoption/rounds.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import type { PlanSession } from '../../sync/planSession.ts'

/** `fingerprint` was computed on this device. `isLocal` means that the editor shows this very text. */
export type VerifiedCopy = { frozen: FrozenPlan; fingerprint: string; isLocal: boolean }

const verified = new WeakMap<PlanSession['doc'], VerifiedCopy>()

/** The text with a round's fingerprint: the device's own if that matches, else the server's. */
async function loadFrozenCopy({ doc, plan }: PlanSession, expected: string): Promise<VerifiedCopy> {
  const local = freeze(doc, expected)
  const isLocal = local.fingerprint === expected
  const known = verified.get(doc)
  if (known?.fingerprint === expected) return { ...known, isLocal }
  const { canonical } = isLocal ? local : await call(adoptionApi.frozen, { params: { plan } })
  const fingerprint = fingerprintOf(canonical)
  if (fingerprint !== expected) throw new ResponseError('text-changed')
  const copy = { frozen: parseFrozen(canonical), fingerprint, isLocal }
  verified.set(doc, copy)
  return copy
}

export type FrozenSource = Pick<ExportSource, 'frozen' | 'adoption'>

/** What print uses for a frozen plan. Only a verified copy gets the date and code. */
export function frozenSource({ doc, journal }: PlanSession): FrozenSource {
  const round = currentRound(journal.state.get().rounds)
  const copy = verified.get(doc)
  return copy && copy.fingerprint === round?.fingerprint
    ? { frozen: copy.frozen, adoption: adoptionOf(round) }
    : {}
}

/** The same for exports, which can wait for the copy. */
export async function loadFrozenSource(session: PlanSession): Promise<FrozenSource> {
  const round = currentRound(session.journal.state.get().rounds)
  if (round !== null) await loadFrozenCopy(session, round.fingerprint)
  return frozenSource(session)
}

export type FrozenState = { copy?: VerifiedCopy; problem?: 'textMismatch' | 'textUnavailable' }

/** Loads again when the device's text catches up, and on reconnect. */
export function useFrozenCopy(session: PlanSession, { fingerprint }: Round): FrozenState {
  const [state, setState] = useState<FrozenState>({})
  const connected = useSyncExternalStore(session.facts.subscribe, () => session.facts.get().connected)
  useEffect(() => {
    let latest = 0
    const load = (): void => {
      const request = ++latest
      loadFrozenCopy(session, fingerprint).then(
        (copy) => request === latest && setState({ copy }),
        (error: unknown) => {
          if (request !== latest) return
          const isMismatch = connected && error instanceof ResponseError && error.code === 'text-changed'
          setState({ problem: isMismatch ? 'textMismatch' : 'textUnavailable' })
        },
      )
    }
    load()
    session.doc.on('update', load)
    return () => {
      latest += 1
      session.doc.off('update', load)
    }
  }, [session, fingerprint, connected])
  return state.copy && state.copy.fingerprint !== fingerprint ? {} : state
}
