import { type ReactNode, useEffect } from 'react'
import { Loading } from '../../../ui/Loading.tsx'
import { arriveAtHttps } from './move.ts'

export default function HttpsArrival(): ReactNode {
  useEffect(() => void arriveAtHttps(), [])
  return <Loading className="card-page" />
}
