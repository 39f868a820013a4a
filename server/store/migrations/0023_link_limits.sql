-- A member's link admits one person at once, and others ask the chair. Stored limits were mostly a default of 30.
UPDATE invites SET max_uses = CASE WHEN uses = 0 THEN 1 ELSE uses END WHERE role = 'member' AND uses < max_uses;

-- The session that made the link, which ends when that device is signed out. NULL for the operator's.
ALTER TABLE login_links ADD COLUMN session TEXT;

-- The keys of the added work whose titles the chair shows to the federation, as a JSON array.
ALTER TABLE submissions ADD COLUMN included_work TEXT NOT NULL DEFAULT '[]';
