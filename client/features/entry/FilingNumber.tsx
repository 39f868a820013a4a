import { type ReactNode, useEffect, useState } from 'react'
import { ICP_REGISTER, serverApi } from '#shared/wire/routes/server.ts'
import { call } from '../../api/call.ts'
import { noteMove } from '../../api/heardOfMove.ts'
import { savedMe } from '../../sync/storage/deviceIndex.ts'
import './entry.css'

/** Members open their invitation again and again, and should not pay a request for it. */
async function loadNumber(): Promise<string | undefined> {
  return (await savedMe()) === null ? noteMove(await call(serverApi.status, { from: null })).icp : undefined
}

/** The site's ICP filing number, at the foot of the page, for a visitor who is not signed in. */
export function FilingNumber(): ReactNode {
  const [icp, setIcp] = useState<string>()
  useEffect(() => {
    // The page above says when the server cannot be reached.
    loadNumber().then(setIcp, () => undefined)
  }, [])
  if (icp === undefined) return null
  return (
    <footer className="filing-number">
      <a href={ICP_REGISTER} target="_blank" lang="zh-Hans">
        {icp}
      </a>
    </footer>
  )
}
