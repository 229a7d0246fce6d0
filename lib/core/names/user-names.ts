/** A name that needs no quoting anywhere, and that no tool takes for a user id. */
export const PLAIN_USER = /^[A-Za-z_][A-Za-z0-9_.-]{0,31}$/;

/** Also directory accounts and staff numbers: `name@domain`, `DOMAIN\name`, `012345`. Quote it wherever it is used. */
export const LOGIN_NAME = /^\w[\w.-]{0,63}(?:[@\\+]\w[\w.-]{0,127})?$/;
