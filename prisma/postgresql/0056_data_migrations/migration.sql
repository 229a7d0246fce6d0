-- The data migrations of this version follow at start. This one makes Deck back up first, and older versions refuse the result.
SELECT 1;
