package org.highwater.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test that has a {@link Cluster} parameter a Kafka cluster of its own. The closest annotation counts. A cluster
 * that a {@code @BeforeAll} method or the constructor asks for is shared by the tests of the class.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith(HighwaterExtension.class)
public @interface Highwater {
  /** NAME:PARTITIONS:REPLICAS[:key=value,...] each. */
  String[] topics() default {};

  /** How many; their ids are 1, 2, ... */
  int brokers() default 3;

  /** Of every broker, key=value each. */
  String[] settings() default {};

  /** A dead broker is noticed after 2 s instead of 9, and groups form at once. */
  boolean quick() default false;

  /** More options of {@code highwater serve}. */
  String[] args() default {};

  /** How long the start or an answer may take. Then the program is killed. */
  int timeoutSeconds() default 90;
}
