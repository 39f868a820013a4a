import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import { defaultAudience } from '#shared/record/permissions.ts'
import { type Role, type Stage, ThreadAudience } from '#shared/record/roles.ts'

/**
 * Who will read a private copy's suggestions. It is stored in the copy with the first edit, so that neither a change of
 * stage nor a reload changes it.
 */
export function useCopyAudience(
  copy: Y.Doc,
  role: Role,
  stage: Stage,
): [ThreadAudience, (audience: ThreadAudience) => void] {
  const settings = copy.getMap('suggesting')
  const [fixed, setFixed] = useState(() => ThreadAudience.safeParse(settings.get('audience')).data)
  const audience = fixed ?? defaultAudience(role, stage)
  const choose = (next: ThreadAudience): void => {
    settings.set('audience', next)
    setFixed(next)
  }
  useEffect(() => {
    const fix = (): void => {
      if (!settings.has('audience')) choose(audience)
    }
    copy.on('update', fix)
    return () => copy.off('update', fix)
  })
  return [audience, choose]
}
