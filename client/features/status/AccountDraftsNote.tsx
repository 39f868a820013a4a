import { accountDrafts } from '../../sync/record/accountDrafts.ts'
import { useMe } from '../../ui/useMe.ts'
import { DraftsNote, VolatileDraftsWarning } from './DraftsNote.tsx'

/** For a page whose forms belong to no plan. */
export function AccountDraftsNote() {
  const holder = accountDrafts(useMe().user.id)
  return (
    <>
      <DraftsNote of={holder} />
      <VolatileDraftsWarning of={holder} />
    </>
  )
}
